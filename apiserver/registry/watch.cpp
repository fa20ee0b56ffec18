// Handles WATCH: chooses the revision at which the stream begins, then sends the current objects, the changes and the
// bookmarks until the watch times out.
#include <fmt/core.h>

#include <algorithm>

#include "apiserver/admission/conversion.hpp"
#include "apiserver/hub/definitions.hpp"
#include "apiserver/hub/metrics.hpp"
#include "apiserver/hub/output.hpp"
#include "apiserver/registry/owed_heartbeats.hpp"
#include "apiserver/registry/read.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/request/responses.hpp"
#include "apiserver/storage/watch_hub.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/status.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::apiserver {
namespace {

// Makes the events of one watch. Whole objects and their metadata are shared by all watches; Tables and converted
// versions are made for each watcher.
class WatchEventMaker {
 public:
  using Event = api::WatchEvent;

  WatchEventMaker(Endpoint endpoint, Output output) : endpoint_(endpoint), output_(output) {
    bool is_metadata = output_.format.transform == Transform::kPartialObjectMetadata;
    is_shared_ = !endpoint_.is_converted() && (is_metadata || output_.format.transform == Transform::kNone);
    if (is_shared_ && is_metadata) metadata_version_ = output_.format.transform_version;
  }

  // For api::WatchEvents: "" unless the watcher wants only metadata.
  const std::string& metadata_version() const { return metadata_version_; }
  bool is_shared() const { return is_shared_; }

  // The event for a change: ADDED or DELETED when the object begins or stops to match the selectors. Returns nothing
  // when it matched neither before nor after.
  std::optional<Event> event_for_change(const WatchChange& change, const ListOptions& options, WallTime now);
  Event initial_event(const StoredObject& object, WallTime now) {
    return make(Event::Type::kAdded, object.object, now);
  }
  Event bookmark(Revision revision, bool is_end_of_initial, WallTime now);
  static Event error(const Status& status);

 private:
  Event make(Event::Type type, const api::ObjectPtr& object, WallTime now);
  Json make_table_of_one(Json tree, WallTime now);

  Endpoint endpoint_;
  Output output_;
  std::string metadata_version_;
  bool is_shared_ = false;
  bool has_sent_columns_ = false;
};

std::optional<api::WatchEvent> WatchEventMaker::event_for_change(const WatchChange& change, const ListOptions& options,
                                                                 WallTime now) {
  bool is_delete = change.change.kind == Change::Kind::kDelete;
  bool matched = change.before && options.matches(*change.before->header, change.before->object);
  bool matches = !is_delete && options.matches(*change.change.header, change.change.object);
  if (!matched && !matches) return std::nullopt;
  if (is_planted("watch-forgets-who-left-selector") && !matches && !is_delete) return std::nullopt;
  if (!matches) return make(Event::Type::kDeleted, change.last(), now);
  return make(matched ? Event::Type::kModified : Event::Type::kAdded, change.change.object, now);
}

api::WatchEvent WatchEventMaker::make(Event::Type type, const api::ObjectPtr& object, WallTime now) {
  if (is_shared_) return Event{type, object};
  auto tree = object_tree(endpoint_, *object);
  if (output_.format.transform == Transform::kPartialObjectMetadata) {
    tree = partial_metadata(tree, output_.format.transform_version);
  } else if (output_.format.transform == Transform::kTable) {
    tree = make_table_of_one(std::move(tree), now);
  }
  return Event{type, api::Object::received(api::json_text(tree))};
}

Json WatchEventMaker::make_table_of_one(Json tree, WallTime now) {
  TableMetadata metadata;
  metadata.resource_version = text_at(member(tree, "metadata"), "resourceVersion");
  TableOptions options;
  options.include_object = output_.include_object;
  options.has_columns = !std::exchange(has_sent_columns_, true);
  options.api_version = "meta.k8s.io/" + output_.format.transform_version;
  std::vector<Json> rows;
  rows.push_back(std::move(tree));
  return table_of(*endpoint_.kind, rows, now, metadata, options);
}

api::WatchEvent WatchEventMaker::bookmark(Revision revision, bool is_end_of_initial, WallTime now) {
  std::string kind = endpoint_.kind->kind;
  std::string version = endpoint_.kind->api_version();
  if (output_.format.transform == Transform::kPartialObjectMetadata) {
    kind = "PartialObjectMetadata";
    version = "meta.k8s.io/" + output_.format.transform_version;
  }
  const char* annotation = is_end_of_initial ? R"("annotations":{"k8s.io/initial-events-end":"true"},)" : "";
  auto text = fmt::format(R"({{"kind":"{}","apiVersion":"{}","metadata":{{{}"resourceVersion":"{}"}}}})", kind, version,
                          annotation, revision);
  if (output_.format.transform == Transform::kTable) {
    text = api::json_text(make_table_of_one(api::parse_document(text), now));
  }
  return Event{Event::Type::kBookmark, api::Object::received(std::move(text))};
}

api::WatchEvent WatchEventMaker::error(const Status& status) {
  auto text = api::status_json(status);
  while (text.ends_with('\n')) text.pop_back();
  return Event{Event::Type::kError, api::Object::received(std::move(text))};
}

constexpr std::size_t kChangesPerChunk = 100;
constexpr std::size_t kObjectsPerChunk = 500;  // of the initial ones
constexpr std::size_t kTreesPerChunk = 20;
constexpr Duration kBookmarkInterval = std::chrono::seconds(60);
constexpr Duration kLastBookmarkBeforeEnd = std::chrono::seconds(2);
constexpr std::int64_t kMinTimeoutSeconds = 1800;  // --min-request-timeout

// What the stream sends: the initial objects, a bookmark after them, then changes until its end.
struct WatchPlan {
  Endpoint endpoint;
  Output output;
  ListOptions options;
  std::vector<StoredObjectPtr> initial;
  bool is_end_marked = false;  // a bookmark follows the initial objects
  Revision revision = 0;       // changes after this one are sent
  std::unique_ptr<WatchHub::Subscription> changes;
  std::optional<Status> error;  // sent as the only event
  Instant end{};
  std::shared_ptr<CauseInference> inference;  // null unless the watch is traced

  WatchPlan() = default;
};

class WatchStream final : public ClosableStream {
 public:
  WatchStream(HubPtr hub, RequestPtr ctx, WatchPlan plan)
      : hub_(std::move(hub)),
        ctx_(std::move(ctx)),
        plan_(std::move(plan)),
        maker_(plan_.endpoint, plan_.output),
        resource_(plan_.endpoint.kind->group_resource()),
        next_bookmark_(hub_->env.clock.now() + kBookmarkInterval),
        heartbeats_(hold_watched_heartbeats(*hub_, *ctx_)) {
    if (!plan_.changes || !is_from_own_component(*hub_, *ctx_)) return;
    plan_.end = Instant::max();  // it would only begin again at once
    plan_.changes->wait_on_while([this](Instant due) { return skip_bookmark(due); }, kBookmarkInterval);
  }

  awaitable<Result<http::Body>> next() override {
    auto chunk = std::make_shared<api::WatchEvents>();
    chunk->metadata_version = maker_.metadata_version();
    auto& events = chunk->events;
    if (!is_over_ && plan_.error) {
      events.push_back(WatchEventMaker::error(*plan_.error));
      is_over_ = true;
      co_return http::Body(std::move(chunk));
    }
    if (!is_over_ && (sent_ < plan_.initial.size() || plan_.is_end_marked)) {
      add_initial(events);
      if (!events.empty()) co_await yield(hub_->env);
    }
    while (events.empty() && !is_over_) {
      auto changes = co_await plan_.changes->next(hub_->env, kChangesPerChunk, wake_at());
      if (changes && plan_.endpoint.kind->custom) changes = co_await served_changes(std::move(*changes));
      add_changes(events, changes);
      if (events.empty() && !is_over_) co_await yield(hub_->env);
    }
    if (events.empty()) co_return http::Body();
    co_return http::Body(std::move(chunk));
  }

  void close() override {
    if (plan_.changes) plan_.changes->close();
  }

 private:
  using Events = std::vector<api::WatchEvent>;

  Instant wake_at() const {
    auto at = plan_.end;
    if (plan_.options.allow_bookmarks) at = std::min(at, next_bookmark_);
    return at;
  }

  // While nothing at all is written, a component learns nothing from a bookmark.
  bool skip_bookmark(Instant due) {
    if (plan_.changes->progress() != bookmarked_) return false;
    next_bookmark_ = due + kBookmarkInterval;
    return true;
  }

  // The changes of custom objects, with the objects in the version of the watch. Without selectors, only the existence
  // of an earlier state matters.
  awaitable<Result<std::vector<WatchChangePtr>>> served_changes(std::vector<WatchChangePtr> changes) {
    const api::KindInfo* kind = plan_.endpoint.kind;
    for (auto& change : changes) {
      const bool needs_before = change->before && !plan_.options.selects_all();
      if (is_served_as_stored(*kind, *change->change.header) &&
          (!needs_before || is_served_as_stored(*kind, *change->before->header))) {
        continue;
      }
      auto after = std::make_shared<StoredObject>();
      after->header = change->change.header;
      after->object = change->change.object;
      std::array<StoredObjectPtr, 2> states{std::move(after), needs_before ? change->before : nullptr};
      auto converted = co_await convert_to_served(hub_, kind, states);
      if (!converted) co_return std::unexpected(converted.error());
      auto served = std::make_shared<WatchChange>();
      served->change = change->change;
      served->change.header = states[0]->header;
      served->change.object = states[0]->object;
      served->before = needs_before ? states[1] : change->before;
      change = std::move(served);
    }
    co_return changes;
  }

  void add_initial(Events& events) {
    auto now = hub_->env.clock.wall();
    std::size_t most = maker_.is_shared() ? kObjectsPerChunk : kTreesPerChunk;
    for (std::size_t n = 0; n < most && sent_ < plan_.initial.size(); ++n) {
      events.push_back(maker_.initial_event(*plan_.initial[sent_], now));
      ++sent_;
    }
    hub_->metrics->count_deliveries(resource_, events.size());
    if (sent_ < plan_.initial.size()) return;
    plan_.initial.clear();
    sent_ = 0;
    if (!plan_.is_end_marked) return;
    plan_.is_end_marked = false;
    if (plan_.options.allow_bookmarks) events.push_back(maker_.bookmark(plan_.revision, true, now));
  }

  void add_changes(Events& events, const Result<std::vector<WatchChangePtr>>& changes) {
    if (!changes) {
      events.push_back(WatchEventMaker::error(changes.error()));
      is_over_ = true;
      return;
    }
    if (plan_.changes->is_closed()) is_over_ = true;
    auto wall = hub_->env.clock.wall();
    for (const auto& change : *changes) {
      if (change->change.revision <= plan_.revision) continue;  // the watch begins at a future revision
      auto event = maker_.event_for_change(*change, plan_.options, wall);
      if (!event) continue;
      events.push_back(std::move(*event));
      record_delivery(*change);
    }
    if (!events.empty()) hub_->metrics->count_deliveries(resource_, events.size());
    auto now = hub_->env.clock.now();
    if (!changes->empty()) return;
    if (now >= plan_.end) {
      is_over_ = true;
    } else if (plan_.options.allow_bookmarks && now >= next_bookmark_) {
      auto progress = std::max(plan_.changes->progress(), plan_.revision);
      bookmarked_ = progress;
      if (is_planted("bookmark-runs-ahead")) ++progress;
      events.push_back(maker_.bookmark(progress, false, wall));
      auto last = plan_.end - kLastBookmarkBeforeEnd;
      next_bookmark_ = now < last ? std::min(now + kBookmarkInterval, last) : plan_.end;
    }
  }

  // Deliveries to other clients' watches that are not traced are recorded only while somebody follows the flow log.
  void record_delivery(const WatchChange& change) {
    if (!ctx_->is_actor_named && !plan_.inference && !hub_->flow.log().is_followed()) return;
    const Change& sent = change.change;
    if (plan_.inference && !plan_.inference->has_received(sent.header->uid, sent.revision))
      plan_.inference->receive(lineage_of(*sent.header, *sent.object), sent.revision, hub_->env.clock.wall());
    FlowEvent event;
    event.kind = FlowKind::kDelivery;
    event.request = ctx_->flow_request();
    event.object = change.flow_object();
    event.revision = change.change.revision;
    hub_->flow.add(std::move(event));
  }

  HubPtr hub_;
  RequestPtr ctx_;
  WatchPlan plan_;
  WatchEventMaker maker_;
  std::string resource_;  // the label in the metrics
  Instant next_bookmark_;
  Revision bookmarked_ = 0;
  api::Heartbeats::Hold heartbeats_;
  std::size_t sent_ = 0;
  bool is_over_ = false;
};

// Whether the current objects are sent first, and whether a bookmark follows them. A watch without a revision gets
// both, as in Kubernetes since WatchList is on by default.
void read_initial_mode(ListOptions& options, bool& has_initial, bool& is_end_marked) {
  bool is_open = options.resource_version.empty() || options.resource_version == "0";
  if (options.send_initial_events) {
    has_initial = *options.send_initial_events;
    is_end_marked = has_initial;
  } else {
    has_initial = is_open;
    is_end_marked = is_open;
  }
}

// The client knows the objects that are older than its watch, from a list or from the initial events.
void note_listed_objects(const HubState& hub, const WatchPlan& plan, const std::string& namespace_) {
  constexpr std::size_t kMaxListed = 500;
  for (const auto& stored : hub.objects.list(plan.endpoint.prefix(namespace_), "", kMaxListed)) {
    if (stored->revision > plan.revision || !plan.options.matches(*stored->header, stored->object)) continue;
    plan.inference->receive(lineage_of(*stored->header, *stored->object), stored->revision, hub.env.clock.wall());
  }
}

}  // namespace

awaitable<http::Response> watch(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, true);
  if (!output) co_return status_response(*ctx, output.error());
  auto options = read_list_options(*ctx, endpoint);
  if (!options) co_return status_response(*ctx, options.error());
  bool has_initial = false, is_end_marked = false;
  read_initial_mode(*options, has_initial, is_end_marked);
  WatchPlan plan;
  plan.endpoint = endpoint;
  plan.output = *output;
  plan.is_end_marked = is_end_marked;
  // A request for a Namespace counts as one in that namespace, but the object is not stored there.
  const std::string namespace_ = endpoint.kind->is_namespaced ? ctx->info.namespace_ : "";
  if (has_initial) {
    ListOptions current = *options;
    current.limit = 0;
    current.continue_token.clear();
    current.revision_match = current.resource_version.empty() ? "" : "NotOlderThan";
    auto snapshot = co_await take_snapshot(hub, endpoint, namespace_, current);
    if (!snapshot) co_return status_response(*ctx, snapshot.error());
    if (endpoint.kind->custom) {
      auto converted = co_await convert_to_served(hub, endpoint.kind, snapshot->objects);
      if (!converted) co_return status_response(*ctx, converted.error());
    }
    for (auto& object : snapshot->objects) {
      if (options->matches(*object->header, object->object)) plan.initial.push_back(std::move(object));
    }
    plan.revision = snapshot->revision;
  } else if (options->resource_version.empty() || options->resource_version == "0") {
    co_await wait_until_applied(hub, hub->store.current(), std::chrono::seconds(3));
    plan.revision = hub->objects.revision();
  } else {
    plan.revision = options->revision;
  }
  auto changes = hub->watches.subscribe(endpoint.prefix(namespace_), plan.revision);
  if (changes) {
    plan.changes = std::move(*changes);
  } else {
    plan.error = changes.error();
  }
  auto seconds = options->timeout_seconds > 0
                     ? options->timeout_seconds
                     : kMinTimeoutSeconds + static_cast<std::int64_t>(hub->timeouts.below(kMinTimeoutSeconds));
  plan.end = hub->env.clock.now() + std::chrono::seconds(seconds);
  // The definition has changed while this request waited, so that the end of its watches has missed this one.
  if (endpoint.kind->custom && !hub->definitions->is_current(custom_kind(*endpoint.kind))) {
    plan.error = api::watch_expired(plan.revision, hub->objects.revision());
  }
  plan.options = std::move(*options);
  plan.inference = hub->flow.traced_watches().trace(*ctx);
  if (plan.inference) note_listed_objects(*hub, plan, namespace_);
  http::Response response(200, "application/json", "");
  response.body = std::make_unique<WatchStream>(hub, ctx, std::move(plan));
  co_return response;
}

}  // namespace kubeloop::apiserver
