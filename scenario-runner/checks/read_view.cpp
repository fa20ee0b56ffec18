// Determines which GET and LIST requests a check needs, sends them, and parses the objects that have changed.
#include "scenario-runner/checks/read_view.hpp"

#include <set>
#include <utility>

#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/client/json_slices.hpp"
#include "scenario-runner/checks/stale_status.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

using Reads = std::vector<Read>;

Read read_events_about(const ObjectPath& object) {
  Read read(api::kEvents, object.namespace_, "");
  read.options.field_selector = "involvedObject.name=" + object.name;
  return read;
}

struct PlanReads {
  Result<Reads> operator()(const Expectation& check) const {
    auto resource = find_resource(check.object);
    if (!resource) return std::unexpected(resource.error());
    Reads reads;
    reads.emplace_back(*resource, check.object.namespace_, check.selector);
    if (!check.count) reads.back().name = check.object.name;
    if (!check.event_reason.empty()) reads.push_back(read_events_about(check.object));
    return reads;
  }
  Result<Reads> operator()(const PlacementCheck& check) const {
    Reads reads;
    reads.emplace_back(api::kNodes, "", "");
    reads.emplace_back(api::kPods, check.namespace_, check.selector);
    return reads;
  }
  Result<Reads> operator()(const EventsCheck& check) const {
    Reads reads;
    if (check.regarding) {
      reads.push_back(read_events_about(*check.regarding));
    } else {
      reads.emplace_back(api::kEvents, check.namespace_, "");
    }
    return reads;
  }
  Result<Reads> operator()(const NoDowntimeCheck& check) const {
    Reads reads;
    if (check.service.empty()) {
      reads.emplace_back(api::kPods, check.namespace_, check.selector);
    } else {
      reads.emplace_back(api::kEndpointSlices, check.namespace_, "kubernetes.io/service-name=" + check.service);
    }
    return reads;
  }
  Result<Reads> operator()(const ReachableCheck& check) const {
    Reads reads;
    reads.emplace_back(api::kServices, check.namespace_, "");
    reads.back().name = check.service;
    reads.emplace_back(api::kPods, check.namespace_, "");
    reads.emplace_back(api::kEndpointSlices, check.namespace_, "kubernetes.io/service-name=" + check.service);
    return reads;
  }
  // These need history, not reads: see needs_history().
  Result<Reads> operator()(const OrderCheck&) const { return Reads(); }
  Result<Reads> operator()(const WritesCheck&) const { return Reads(); }
  Result<Reads> operator()(const LatencyCheck&) const { return Reads(); }
  // These read for themselves: see ask_containers.hpp.
  Result<Reads> operator()(const ContainerCheck&) const { return Reads(); }
  Result<Reads> operator()(const AccessCheck&) const { return Reads(); }
  Result<Reads> operator()(const ControlLoopsCheck&) const { return Reads(); }
};

Status unreadable_answer() {
  return Status(500, "InternalError", "the API server's response cannot be parsed");
}

constexpr int kObjectsPerPage = 1000;

// Copies the members of `object` that `shape` has too, and of these only what it has inside.
void copy_like(const json& shape, const json& object, json& out) {
  for (const auto& [name, inside] : shape.items()) {
    const json* value = at(object, {name});
    if (value && inside.is_object() && value->is_object()) {
      copy_like(inside, *value, out[name]);
    } else if (value) {
      out[name] = *value;
    }
  }
}

json reduced_for_count(json object, const Expectation& expected) {
  static const json kIdentity = {{"kind", true},
                                 {"metadata", {{"name", true}, {"namespace", true}, {"resourceVersion", true}}}};
  static const json kLabels = {{"metadata", {{"labels", true}}}};
  static const json kVerdict = {{"type", true}, {"status", true}};
  if (expected.is_rolled_out || !stale_status_of(object, expected).empty()) return object;
  json reduced;
  copy_like(kIdentity, object, reduced);
  if (!expected.selector.empty()) copy_like(kLabels, object, reduced);
  if (expected.matches && expected.matches->is_object()) copy_like(*expected.matches, object, reduced);
  const std::string type = expected.condition.substr(0, expected.condition.find('='));
  if (const json* conditions = at(object, {"status", "conditions"}); conditions && !type.empty()) {
    for (const json& one : *conditions) {
      if (text_at(one, {"type"}) == type) copy_like(kVerdict, one, reduced["status"]["conditions"][0]);
    }
  }
  return object_problem(reduced, expected) == object_problem(object, expected) ? reduced : object;
}

}  // namespace

Read::Read(const api::Resource& kind, const std::string& namespace_, const std::string& selector) : resource(kind) {
  options.label_selector = selector;
  if (kind.is_namespaced && namespace_ != "*") options.namespace_ = namespace_.empty() ? "default" : namespace_;
}

Result<Reads> reads_of(const Check& check) {
  return std::visit(PlanReads{}, check.what);
}

json reduced_for(const Check& check, json object) {
  const auto* expected = std::get_if<Expectation>(&check.what);
  if (expected == nullptr || !expected->count || expected->expression || !expected->event_reason.empty()) return object;
  return reduced_for_count(std::move(object), *expected);
}

bool ReadView::add(const Check& check, const api::Resource& resource, std::string_view text, Texts& before) {
  const std::size_t hash = std::hash<std::string_view>()(text);
  if (auto known = before.extract(hash); !known.empty()) {
    texts_.insert(std::move(known));
    return true;
  }
  json object;
  if (!api::parse_plain_document(text, object)) object = json::parse(text, nullptr, false);
  if (!object.is_object()) return false;
  if (!object.contains("kind")) object["kind"] = std::string(resource.kind);
  if (!object.contains("apiVersion")) object["apiVersion"] = resource.api_version();
  const std::string plural = view_name_of(resource);
  texts_.emplace(hash, ObjectKey(plural, key_of(object)));
  if (std::ssize(texts_) > kObjectsPerPage) object = reduced_for(check, std::move(object));
  view_.put(plural, std::move(object));
  return true;
}

awaitable<Result<void>> ReadView::read_list(client::ApiClient& client, const Check& check, api::Resource resource,
                                            client::ListOptions options, Texts& before) {
  options.limit = kObjectsPerPage;
  do {
    const auto page = co_await client.list(resource, options);
    // A kind whose definition does not exist has no objects.
    if (!page && page.error().code() == 404 && api::is_custom_group(resource.group)) break;
    if (!page) co_return failure(page.error());
    std::string_view items, token;
    auto find_parts = [&](std::string_view key, std::string_view value) {
      if (key == "items") items = value;
      if (key == "metadata") token = client::find_member(value, "continue");
    };
    bool is_readable = client::for_each_member(*page, find_parts) && !items.empty();
    auto take_item = [&](std::string_view item) { is_readable = is_readable && add(check, resource, item, before); };
    const bool is_list = is_readable && (items == "null" || client::for_each_element(items, take_item));
    if (!is_list || !is_readable) co_return failure(unreadable_answer());
    options.continue_token = token.size() > 2 ? token.substr(1, token.size() - 2) : "";
  } while (!options.continue_token.empty());
  co_return Result<void>();
}

// Removes objects of the previous read that no longer exist. An object whose text has changed is still present.
void ReadView::drop_missing(const Texts& before) {
  if (before.empty()) return;
  std::set<std::pair<std::string_view, std::string_view>> present;
  for (const auto& [text, key] : texts_) present.emplace(key.plural, key.key);
  for (const auto& [text, key] : before) {
    if (!present.contains({key.plural, key.key})) view_.remove(key.plural, key.key);
  }
}

awaitable<Result<void>> ReadView::read_all(client::ApiClient& client, const Check& check, Texts& before) {
  auto reads = reads_of(check);
  if (!reads) co_return std::unexpected(reads.error());
  for (const auto& read : *reads) {
    if (read.name.empty()) {
      auto listed = co_await read_list(client, check, read.resource, read.options, before);
      if (!listed) co_return listed;
      continue;
    }
    client::Cause cause;
    const auto text = co_await client.get(read.resource, read.options.namespace_, read.name, cause);
    if (!text && text.error().code() == 404) continue;
    if (!text) co_return failure(text.error());
    if (!add(check, read.resource, *text, before)) co_return failure(unreadable_answer());
  }
  co_return Result<void>();
}

awaitable<Result<void>> ReadView::read(client::ApiClient& client, const Check& check) {
  Texts before = std::exchange(texts_, Texts());
  auto done = co_await read_all(client, check, before);
  if (done) {
    drop_missing(before);
  } else {
    *this = ReadView();
  }
  co_return done;
}

}  // namespace kubeloop::simulator
