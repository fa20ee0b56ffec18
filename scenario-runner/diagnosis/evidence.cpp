// Walks through objects, and fetches what the rules of a diagnosis have asked for.
#include "scenario-runner/diagnosis/evidence.hpp"

#include "clusters/flow/stated_decisions.hpp"
#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/decision.hpp"
#include "libs/http/url.hpp"
#include "scenario-runner/language/source.hpp"

namespace kubeloop::simulator::diagnosis {

using api::member_of;
using nlohmann::json;

namespace {
const json kMissingPart;
}  // namespace

Part::Part() : Part(kMissingPart) {}

Part Part::operator[](const std::string& key) const {
  Part inner = *this;
  const auto index = value_->is_array() ? parse_number<std::size_t>(key) : std::nullopt;
  inner.value_ = index && *index < value_->size() ? &(*value_)[*index] : &member_of(*value_, key);
  inner.pointer_ += "/" + escape_pointer(key);
  return inner;
}

Part Part::below(const std::string& pointer) const {
  const json::json_pointer path(pointer);
  if (path.empty()) return *this;
  const Part parent = below(path.parent_pointer().to_string()), inner = parent[path.back()];
  return !inner && parent.find("name", path.back()) ? parent.find("name", path.back()) : inner;
}

std::vector<Part> Part::items() const {
  std::vector<Part> all;
  if (!value_->is_structured()) return all;
  for (const auto& item : value_->items()) all.push_back((*this)[item.key()]);
  return all;
}

Part Part::find(const std::string& member, const std::string& text) const {
  for (const Part& item : items()) {
    if (item[member] && item[member].shown() == text) return item;
  }
  Part missing = *this;
  missing.value_ = &kMissingPart;
  return missing;
}

const std::string& Part::text() const {
  return value_->is_string() ? value_->get_ref<const std::string&>() : api::text_at(kMissingPart, "");
}

std::int64_t Part::number(std::int64_t otherwise) const {
  return value_->is_number_integer() ? value_->get<std::int64_t>() : otherwise;
}

std::string Part::key() const {
  return pointer_.empty() ? "" : json::json_pointer(pointer_).back();
}

const std::string& Part::kind() const {
  return api::text_at(*object_, "kind");
}

const std::string& Part::name() const {
  return api::text_at(member_of(*object_, "metadata"), "name");
}

const std::string& Part::space() const {
  return api::text_at(member_of(*object_, "metadata"), "namespace");
}

const std::string& Part::uid() const {
  return api::text_at(member_of(*object_, "metadata"), "uid");
}

const Evidence::List& Evidence::read(const std::string& plural, const std::string& space) {
  const auto [list, is_new] = lists_.try_emplace({plural, space});
  if (is_new) wanted_lists_.insert(list->first);
  return list->second;
}

std::vector<Part> Evidence::list(const std::string& plural, const std::string& space) {
  std::vector<Part> all;
  for (const auto& [name, object] : read(plural, space).objects) all.emplace_back(object);
  return all;
}

Part Evidence::find(const std::string& plural, const std::string& space, const std::string& name) {
  if (name.empty()) return {};
  const auto& objects = read(plural, space).objects;
  const auto found = objects.find(name);
  return found == objects.end() ? Part() : Part(found->second);
}

std::vector<std::string> Evidence::names(const std::string& plural, const std::string& space) {
  std::vector<std::string> all;
  for (const auto& [name, object] : read(plural, space).objects) all.push_back(name);
  return all;
}

std::vector<Part> Evidence::owned_by(const Part& owner, const std::string& plural) {
  std::vector<Part> owned;
  for (auto [one, end] = read(plural, owner.space()).related.equal_range(owner.uid()); one != end; ++one)
    owned.emplace_back(*one->second);
  return owned;
}

std::string Evidence::event(const Part& object, std::string_view reason, std::string_view words,
                            const std::string& container) {
  Part latest;
  for (const Part& event : owned_by(object, "events")) {
    if (!container.empty() && !event["involvedObject"]["fieldPath"].text().ends_with("{" + container + "}")) continue;
    const bool fits = event["reason"].text() == reason && event["message"].text().contains(words);
    if (fits && event["lastTimestamp"].text() >= latest["lastTimestamp"].text()) latest = event;
  }
  return std::string(trim(latest["message"].text()));
}

std::vector<json> Evidence::reasons(const Part& object, std::string_view outcome) {
  const std::string key = api::flow_key(find_resource(object.kind()).value(), object.space(), object.name());
  return current_reasons(stated_decisions(key, now_, std::bind_front(&Evidence::answer, this)), outcome);
}

const std::string& Evidence::answer(const std::string& target) {
  // While a list is missing, the rules may be on a wrong track.
  if (!wanted_lists_.empty()) return Part().text();
  const auto [known, is_new] = answers_.try_emplace(target);
  if (is_new) wanted_answers_.insert(target);
  return known->second;
}

void Evidence::add_list(const ListKey& key, json items) {
  const auto resource = find_resource(key.first);
  List& list = lists_[key];
  for (json& item : items) {
    if (resource) item["kind"] = resource->kind;
    json& object = list.objects[Part(item).name()];
    object = std::move(item);
    if (const Part about = Part(object)["involvedObject"]) list.related.emplace(about["uid"].text(), &object);
    for (const Part& owner : Part(object)["metadata"]["ownerReferences"].items())
      list.related.emplace(owner["uid"].text(), &object);
  }
}

void Evidence::fill(const ListStored& list_stored, const StoredDecisions& decisions) {
  for (const ListKey& key : std::exchange(wanted_lists_, {})) add_list(key, list_stored(key.first, key.second));
  for (const std::string& target : std::exchange(wanted_answers_, {})) {
    if (const http::Url url = http::parse_url(target); decisions && url.has("decisions"))
      answers_[target] = decisions(url.get("decisions"));
  }
}

awaitable<Result<void>> Evidence::fetch(client::ApiClient& client) {
  for (const ListKey& key : wanted_lists_) {
    const auto resource = find_resource(key.first);
    if (!resource) co_return failure(resource.error());
    const auto text = co_await client.get(*resource, http::url_encode(key.second), "", client::Cause());
    if (!text) co_return failure(text.error());
    add_list(key, std::move(json::parse(*text)["items"]));
  }
  for (const std::string& target : wanted_answers_) {
    const auto text = co_await client.raw("GET", target, "", "", client::Cause(), "*/*");
    answers_[target] = text.value_or("");
  }
  wanted_lists_.clear();
  wanted_answers_.clear();
  co_return Result<void>();
}

}  // namespace kubeloop::simulator::diagnosis
