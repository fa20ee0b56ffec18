// Lists and watches each followed kind in a task of its own. Another task applies their events to one view, in order of
// revisions.
#include "scenario-runner/checks/cluster_watch.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "libs/api/codec/json_text.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/text.hpp"
#include "libs/client/informer.hpp"
#include "libs/client/json_slices.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/language/served_kinds.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr Duration kRetry = std::chrono::milliseconds(50);
// The flow log tells when a definition changes; without it, a kind that is not served is tried this often.
constexpr Duration kDefinitionPoll = std::chrono::seconds(5);

std::uint64_t revision_of(const json& object) {
  return leading_number<std::uint64_t>(text_at(object, {"metadata", "resourceVersion"}));
}

std::string plural_of(const FlowEvent& event) {
  const auto& object = event.object_name();
  return object.substr(0, object.find('/'));
}

std::string selectors_of(const Read& read) {
  const std::string fields = read.name.empty() ? read.options.field_selector : "metadata.name=" + read.name;
  if (fields.empty() && read.options.label_selector.empty()) return "";
  const std::string labels = read.name.empty() ? read.options.label_selector : "";
  return fmt::format("fieldSelector={}&labelSelector={}", http::url_encode(fields), http::url_encode(labels));
}

}  // namespace

ClusterWatch::Stream::Stream(const Read& read)
    : name(view_name_of(read.resource)),
      group(read.resource.group),
      version(read.resource.version),
      plural(read.resource.plural),
      kind(read.resource.kind),
      is_namespaced(read.resource.is_namespaced),
      namespace_(read.options.namespace_),
      selectors(selectors_of(read)) {}

ClusterWatch::ClusterWatch(const Env& env, http::Transport& transport, FlowRecord& flow, bool replays_history)
    : env_(env), transport_(transport), flow_(&flow), replays_history_(replays_history) {
  for (const auto& event : flow.events()) note_flow_event(event);
  flow_->set_listener([this](const FlowEvent& event) {
    note_flow_event(event);
    if (event.kind != FlowKind::kCommit) return;
    for (const auto& [id, listener] : listeners_) listener->on_commit(event);
    arrived_.notify();
  });
}

ClusterWatch::ClusterWatch(const Env& env, http::Transport& transport, const Check& check)
    : env_(env), transport_(transport), only_check_(&check) {}

ClusterWatch::~ClusterWatch() {
  if (flow_ != nullptr) flow_->set_listener(nullptr);
}

void ClusterWatch::start(TaskGroup& tasks) {
  tasks_ = &tasks;
  if (only_check_ == nullptr) return tasks.spawn("apply in order", apply_in_order());
  for (const Read& read : reads_of(*only_check_).value_or(std::vector<Read>())) {
    const auto [stream, is_new] = streams_.emplace(view_name_of(read.resource), Stream(read));
    if (is_new) {
      tasks.spawn("watch " + stream->first, follow_stream(&stream->second));
    } else {
      stream->second.namespace_ = stream->second.selectors = "";  // one stream must serve both reads
    }
  }
}

bool ClusterWatch::apply_latest() {
  bool is_complete = !streams_.empty();
  for (auto& [plural, stream] : streams_) {
    is_complete = is_complete && stream.is_open;
    for (const auto& [key, event] : std::exchange(stream.latest, {})) {
      apply_object(plural, as_in_view(stream, event.object->copy_document()),
                   event.type == client::WatchEvent::Type::kDeleted, stream.revision);
    }
  }
  for (const auto& [id, listener] : listeners_) listener->on_settled(view_);
  return is_complete;
}

void ClusterWatch::remove(ViewListener& listener) {
  std::erase_if(listeners_, [&listener](const auto& entry) { return entry.second == &listener; });
}

std::string ClusterWatch::missed_changes() const {
  if (!gaps_.empty()) return gaps_;
  return merge_.is_order_certain()
             ? ""
             : "the order of some changes is not certain: the API server's watches or its flow log were interrupted";
}

void ClusterWatch::note_flow_event(const FlowEvent& event) {
  if (event.kind == FlowKind::kGap || event.seq <= last_seq_) merge_.note_log_gap();
  last_seq_ = event.seq;
  if (event.kind != FlowKind::kCommit) return;
  std::string plural = plural_of(event);
  if (plural == kCustomResourceDefinitions.plural) definition_changed_.notify();
  merge_.commit(plural, event.revision);
  if (streams_.contains(plural)) times_[event.revision] = event.time;
}

awaitable<Result<void>> ClusterWatch::follow(std::vector<api::Resource> kinds) {
  for (const auto& kind : kinds) {
    std::string plural = view_name_of(kind);
    if (streams_.contains(plural)) continue;
    auto& stream = streams_.emplace(plural, Stream(Read(kind, "*", ""))).first->second;
    merge_.follow(plural);
    if (replays_history_) {
      for (const auto& event : flow_->events()) {
        if (event.kind != FlowKind::kCommit || plural_of(event) != plural) continue;
        merge_.commit(plural, event.revision);
        times_[event.revision] = event.time;
      }
    }
    tasks_->spawn("watch " + plural, follow_stream(&stream));
  }
  Instant deadline = env_.clock.now() + kTimeout;
  auto is_in_view = [this](const api::Resource& kind) { return streams_.at(view_name_of(kind)).is_in_view; };
  while (!std::ranges::all_of(kinds, is_in_view)) {
    bool was_notified = co_await applied_.wait_until(env_, deadline);
    if (!was_notified && env_.clock.now() >= deadline) {
      co_return failure(504, "Timeout", "the API server did not deliver the objects to watch within 30s");
    }
  }
  co_return Result<void>();
}

awaitable<void> ClusterWatch::catch_up() {
  if (streams_.empty()) co_return;
  Instant deadline = env_.clock.now() + kTimeout;
  auto text = co_await get("/api/v1/namespaces?limit=1");
  if (!text) co_return;
  auto list = json::parse(*text, nullptr, false);
  std::uint64_t current = list.is_object() ? revision_of(list) : 0;
  while (!merge_.has_passed(current) && env_.clock.now() < deadline) {
    // Even if the flow log reports nothing, a watch may still deliver an event: look again after kSettle.
    Instant next = std::min(deadline, env_.clock.now() + RevisionMerge::kSettle);
    co_await applied_.wait_until(env_, next);
    if (flow_->is_full()) co_return;
  }
}

awaitable<void> ClusterWatch::apply_in_order() {
  for (;;) {
    bool has_applied = false;
    while (auto event = merge_.pop(env_.clock.now())) {
      apply(std::move(*event));
      has_applied = true;
    }
    // Notify even if nothing was applied: catch_up() may wait for the revision of a commit to a kind that is not
    // followed.
    applied_.notify();
    if (has_applied) continue;
    auto wake = merge_.wake_at();
    if (wake) {
      co_await arrived_.wait_until(env_, *wake);
    } else {
      co_await arrived_.wait();
    }
  }
}

awaitable<Result<std::string>> ClusterWatch::get(std::string target) {
  http::Request request("GET", std::move(target));
  request.headers.add("User-Agent", "kubeloop-recorder");
  request.headers.add("Accept", "application/json");
  auto response = co_await transport_.send(std::move(request));
  if (!response) co_return std::unexpected(response.error());
  if (response->code != 200) co_return failure(response->code, "", "not answered");
  if (!response->is_stream()) co_return std::string(response->text());
  auto body = std::move(std::get<std::unique_ptr<http::BodyReader>>(response->body));
  std::string text;
  for (;;) {
    auto chunk = co_await body->next();
    if (!chunk) co_return std::unexpected(chunk.error());
    if (chunk->empty()) co_return text;
    text += std::move(*chunk).text();
  }
}

awaitable<void> ClusterWatch::follow_stream(Stream* stream) {
  for (;;) {
    if (!stream->is_listed) stream->is_listed = co_await list(stream);
    if (stream->is_listed) co_await watch(stream);
    stream->is_open = false;
    // While a kind is not served, nobody need wait for its events.
    merge_.set_connected(stream->name, stream->is_unserved);
    arrived_.notify();
    if (stream->is_unserved) co_await await_definition(stream);
    co_await sleep_for(env_, kRetry);
  }
}

awaitable<void> ClusterWatch::await_definition(Stream* stream) {
  for (bool has_waited = false;; has_waited = true) {
    const auto text = co_await get(kCustomResourceDefinitions.path("", stream->name));
    const auto kind = text ? established_kind(json::parse(*text, nullptr, false), stream->name) : nullptr;
    if (kind) stream->version = kind->info.version;
    if (kind || has_waited) co_return;
    co_await definition_changed_.wait_until(env_, env_.clock.now() + kDefinitionPoll);
  }
}

// A kind without a definition has no objects. The revision is read first, so that the watch misses no later object.
awaitable<bool> ClusterWatch::list_unserved(Stream* stream) {
  const auto any_list = co_await get("/api/v1/namespaces?limit=1");
  if (!any_list) co_return false;
  const auto text = co_await get(kCustomResourceDefinitions.path("", stream->name));
  if (!text && text.error().code() != 404) co_return false;
  if (text && established_kind(json::parse(*text, nullptr, false), stream->name)) co_return false;
  MergedEvent event;
  event.plural = stream->name;
  event.revision = stream->revision = revision_of(json::parse(*any_list, nullptr, false));
  event.is_snapshot = true;
  deliver(std::move(event));
  co_return true;
}

awaitable<bool> ClusterWatch::list(Stream* stream) {
  const std::string query = stream->selectors.empty() ? "" : "?" + stream->selectors;
  auto text = co_await get(stream->resource().path(stream->namespace_, "") + query);
  stream->is_unserved = !text && text.error().code() == 404 && api::is_custom_group(stream->group);
  if (stream->is_unserved) co_return co_await list_unserved(stream);
  if (!text) co_return false;
  const auto metadata = json::parse(client::find_member(*text, "metadata"), nullptr, false);
  MergedEvent event;
  event.plural = stream->name;
  event.revision = leading_number<std::uint64_t>(text_at(metadata, {"resourceVersion"}));
  event.is_snapshot = true;
  std::uint64_t first = UINT64_MAX, last = 0;
  bool is_readable = event.revision != 0;
  const auto take_item = [&](std::string_view item) {
    json object;
    if (!api::parse_plain_document(item, object)) object = json::parse(item, nullptr, false);
    is_readable = is_readable && object.is_object();
    if (!is_readable) return;
    first = std::min(first, revision_of(object));
    last = std::max(last, revision_of(object));
    event.objects.push_back(as_in_view(*stream, std::move(object)));
  };
  const std::string_view items = client::find_member(*text, "items");
  if ((items != "null" && !client::for_each_element(items, take_item)) || !is_readable) co_return false;
  if (replays_history_ && !stream->is_in_view) {
    constexpr std::uint64_t kOldest = 2;  // the hub compacts revision 1 at once
    stream->in_view_at = last;
    if (first > kOldest) {  // the watch will deliver the listed objects again, change by change
      stream->revision = kOldest;
      co_return true;
    }
  }
  stream->revision = event.revision;
  deliver(std::move(event));
  co_return true;
}

awaitable<void> ClusterWatch::watch(Stream* stream) {
  const std::string& plural = stream->name;
  http::Request request("GET", fmt::format("{}?watch=true&allowWatchBookmarks=true&resourceVersion={}{}{}",
                                           stream->resource().path(stream->namespace_, ""), stream->revision,
                                           stream->selectors.empty() ? "" : "&", stream->selectors));
  request.headers.add("User-Agent", "kubeloop-recorder");
  request.headers.add("Accept", "application/json");
  auto response = co_await transport_.send(std::move(request));
  if (!response) co_return;
  stream->is_unserved = response->code == 404 && api::is_custom_group(stream->group);
  // The last deletions may have been missed.
  if (stream->is_unserved && !view_.objects(plural).empty()) stream->is_listed = false;
  if (!response->is_stream()) {
    if (response->code == 410) stream->is_listed = replays_history_ = false;
    co_return;
  }
  stream->is_open = true;
  merge_.set_connected(plural, true);
  if (replays_history_ && stream->in_view_at == 0) stream->is_in_view = true;
  arrived_.notify();
  client::Watch events(std::move(std::get<std::unique_ptr<http::BodyReader>>(response->body)));
  for (;;) {
    auto event = co_await events.next();
    if (!event) {
      if (event.error().code() == 410) stream->is_listed = replays_history_ = false;
      co_return;
    }
    if (!*event || !accept_event(*stream, **event)) co_return;
  }
}

bool ClusterWatch::accept_event(Stream& stream, const client::WatchEvent& event) {
  const auto head = event.object->view<api::AnyObject>(api::Depth::kOutline);
  if (!head) return false;
  const auto revision = leading_number<std::uint64_t>((*head)->metadata.resourceVersion);
  if (revision <= stream.revision) return true;  // already seen before the stream was restarted
  stream.revision = revision;
  if (event.type == client::WatchEvent::Type::kBookmark) return true;
  if (only_check_ != nullptr) {
    stream.latest.insert_or_assign(client::key_of(**head), event);
    return true;
  }
  MergedEvent merged;
  merged.plural = stream.name;
  merged.revision = revision;
  merged.is_deletion = event.type == client::WatchEvent::Type::kDeleted;
  merged.objects.push_back(as_in_view(stream, event.object->copy_document()));
  deliver(std::move(merged));
  return true;
}

json ClusterWatch::as_in_view(const Stream& stream, json object) const {
  if (!object.contains("kind")) object["kind"] = stream.kind;
  if (!object.contains("apiVersion")) object["apiVersion"] = stream.resource().api_version();
  if (only_check_ != nullptr) return reduced_for(*only_check_, std::move(object));
  return object;
}

void ClusterWatch::deliver(MergedEvent event) {
  if (only_check_ != nullptr) {  // a list, which is newer than all that was held back
    streams_.at(event.plural).latest.clear();
    return apply(std::move(event));
  }
  event.arrived = env_.clock.now();
  merge_.push(std::move(event));
  arrived_.notify();
}

void ClusterWatch::apply(MergedEvent event) {
  auto& stream = streams_.at(event.plural);
  view_.revision = std::max(view_.revision, event.revision);
  auto time = times_.find(event.revision);
  view_.time = time == times_.end() ? env_.clock.wall() : time->second;
  if (event.is_snapshot) {
    apply_snapshot(event, stream);
  } else {
    apply_object(event.plural, std::move(event.objects.front()), event.is_deletion, event.revision);
  }
  times_.erase(times_.begin(), times_.upper_bound(event.revision));
  if (event.revision >= stream.in_view_at) stream.is_in_view = true;
  for (const auto& [id, listener] : listeners_) listener->on_settled(view_);
}

void ClusterWatch::apply_snapshot(const MergedEvent& event, Stream& stream) {
  if (stream.is_in_view && gaps_.empty()) {
    gaps_ = fmt::format("not every state of {} before revision {} was seen: the API server no longer had them",
                        event.plural, event.revision);
  }
  std::set<std::string> present;
  for (const auto& object : event.objects) {
    std::string key = key_of(object);
    present.insert(key);
    const json* known = view_.find(event.plural, key);
    if (!known || revision_of(*known) != revision_of(object)) apply_object(event.plural, object, false, event.revision);
  }
  std::vector<json> gone;
  for (const auto& [key, object] : view_.objects(event.plural)) {
    if (!present.contains(key)) gone.push_back(object);
  }
  for (auto& object : gone) apply_object(event.plural, std::move(object), true, event.revision);
}

void ClusterWatch::apply_object(const std::string& plural, json object, bool is_deletion, std::uint64_t revision) {
  ViewChange change;
  change.plural = plural;
  change.key = key_of(object);
  change.revision = revision;
  change.time = view_.time;
  std::optional<json> before = view_.remove(plural, change.key);
  if (!before && is_deletion) before = object;
  if (before) change.before = &*before;
  if (!is_deletion) {
    view_.put(plural, std::move(object));
    change.after = view_.find(plural, change.key);
  }
  for (const auto& [id, listener] : listeners_) listener->on_change(view_, change);
}

}  // namespace kubeloop::simulator
