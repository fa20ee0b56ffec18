// Determines which GET and LIST requests a check needs, sends them, and parses the objects that have changed.
#include "simulator/checks/read_view.hpp"

#include <set>
#include <utility>

#include "libs/api/schema/custom_groups.hpp"
#include "libs/client/json_slices.hpp"
#include "simulator/checks/object_state.hpp"
#include "simulator/scenario/object_reference.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// One request: gets the object when there is a name, else lists.
struct Read {
  api::Resource resource;
  std::string name;
  client::ListOptions options;

  Read(const api::Resource& r, const std::string& namespace_, const std::string& selector) : resource(r) {
    options.label_selector = selector;
    if (r.is_namespaced && namespace_ != "*") options.namespace_ = namespace_.empty() ? "default" : namespace_;
  }
};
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
};

Status unreadable_answer() {
  return Status(500, "InternalError", "the server's answer cannot be read");
}

}  // namespace

bool ReadView::add(const api::Resource& resource, std::string_view text, Texts& before) {
  if (auto known = before.extract(std::string(text)); !known.empty()) {
    texts_.insert(std::move(known));
    return true;
  }
  auto object = json::parse(text, nullptr, false);
  if (!object.is_object()) return false;
  if (!object.contains("kind")) object["kind"] = std::string(resource.kind);
  if (!object.contains("apiVersion")) object["apiVersion"] = resource.api_version();
  const std::string plural = view_name_of(resource);
  texts_.emplace(std::string(text), ObjectKey(plural, key_of(object)));
  view_.put(plural, std::move(object));
  return true;
}

bool ReadView::add_list(const api::Resource& resource, std::string_view text, Texts& before) {
  std::string_view items;
  auto find_items = [&](std::string_view key, std::string_view value) {
    if (key == "items") items = value;
  };
  if (!client::for_each_member(text, find_items) || items.empty()) return false;
  if (items == "null") return true;
  bool is_readable = true;
  auto take_item = [&](std::string_view item) { is_readable = is_readable && add(resource, item, before); };
  return client::for_each_element(items, take_item) && is_readable;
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
  auto reads = std::visit(PlanReads{}, check.what);
  if (!reads) co_return std::unexpected(reads.error());
  for (const auto& read : *reads) {
    bool is_list = read.name.empty();
    client::Cause cause;
    Result<std::string> text;
    if (is_list) {
      text = co_await client.list(read.resource, read.options);
      // A kind whose definition does not exist has no objects.
      if (!text && text.error().code == 404 && api::is_custom_group(read.resource.group)) continue;
    } else {
      text = co_await client.get(read.resource, read.options.namespace_, read.name, cause);
      if (!text && text.error().code == 404) continue;
    }
    if (!text) co_return failure(text.error());
    bool is_taken = is_list ? add_list(read.resource, *text, before) : add(read.resource, *text, before);
    if (!is_taken) co_return failure(unreadable_answer());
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
