// Removes from two states of an object what is equal in both, and compares the YAML of the rest line by line.
#include "features/web/stage/yaml_diff.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/line_diff.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Comparing lines takes quadratic time, and only the first ones are shown.
constexpr std::size_t kMaxComparedBytes = 16'000;
constexpr std::string_view kFirstMark = "0first-";

// The member by which the elements of a list are known; "" if they have none.
std::string element_key(const json& list) {
  for (const char* key : {"name", "type"}) {
    if (std::ranges::all_of(list, [key](const json& one) { return api::member_of(one, key).is_string(); })) return key;
  }
  return "";
}

void drop_equal_members(json& before, json& after, const std::string& kept);

void drop_equal_elements(json& before, json& after) {
  const std::string key = element_key(before) == element_key(after) ? element_key(before) : "";
  for (auto old = before.begin(); old != before.end();) {
    const auto same = std::find(after.begin(), after.end(), *old);
    if (same != after.end()) {
      after.erase(same);
      old = before.erase(old);
      continue;
    }
    const auto namesake = std::find_if(after.begin(), after.end(), [&](const json& one) {
      return !key.empty() && api::member_of(one, key) == api::member_of(*old, key);
    });
    if (namesake != after.end()) drop_equal_members(*old, *namesake, key);
    ++old;
  }
  // An element that has only moved would show as removed and added.
  if (key.empty()) return;
  json ordered = json::array();
  for (const json& old : before) {
    const auto namesake =
        std::find_if(after.begin(), after.end(), [&](const json& one) { return one[key] == old[key]; });
    if (namesake == after.end()) continue;
    ordered.push_back(std::move(*namesake));
    after.erase(namesake);
  }
  after.insert(after.begin(), ordered.begin(), ordered.end());
}

void drop_equal_members(json& before, json& after, const std::string& kept) {
  constexpr std::size_t kMaxElements = 200;  // longer lists are compared as text
  for (auto old = before.begin(); old != before.end();) {
    const auto now = after.find(old.key());
    if (now != after.end() && *now == *old && old.key() != kept) {
      after.erase(now);
      old = before.erase(old);
      continue;
    }
    if (now != after.end() && old->is_object() && now->is_object()) drop_equal_members(*old, *now, "");
    if (now != after.end() && old->is_array() && now->is_array() && old->size() + now->size() <= kMaxElements)
      drop_equal_elements(*old, *now);
    ++old;
  }
}

// Members are written in the order of their names. With this mark, "name" or "type" comes first in its element, where
// a reader looks for it and where it stays whatever is added.
void mark_element_keys(json& value) {
  if (!value.is_structured()) return;
  const std::string key = value.is_array() ? element_key(value) : "";
  for (json& inner : value) {
    mark_element_keys(inner);
    if (key.empty()) continue;
    inner[concatenated({kFirstMark, key})] = std::move(inner[key]);
    inner.erase(key);
  }
}

// A map or list that has only gained something would be "spec: {}" before and "spec:" after.
std::string open_yaml(const json& object, const std::string& other) {
  std::string out;
  const std::string yaml = object.empty() ? "" : api::to_yaml(object);
  for (auto line : split(yaml, '\n')) {
    if (line.empty() || out.size() > kMaxComparedBytes) continue;
    if (line.ends_with(": {}") || line.ends_with(": []")) {
      const auto opening = line.substr(0, line.size() - 3);
      if (("\n" + other).contains(concatenated({"\n", opening, "\n"}))) line = opening;
    }
    out += concatenated({line.substr(0, kMaxDiffLineBytes), line.size() > kMaxDiffLineBytes ? " ...\n" : "\n"});
  }
  return out;
}

void drop_bookkeeping(json& object) {
  if (!object.is_object()) object = json::object();
  if (api::member_of(api::member_of(object, "status"), "conditions").is_array()) {
    for (json& condition : object["status"]["conditions"]) {
      for (const char* time : {"lastHeartbeatTime", "lastProbeTime", "lastTransitionTime", "lastUpdateTime"}) {
        if (condition.is_object()) condition.erase(time);
      }
    }
  }
  const auto metadata = object.find("metadata");
  if (metadata == object.end() || !metadata->is_object()) return;
  metadata->erase("managedFields");
  metadata->erase("resourceVersion");
}

}  // namespace

std::string yaml_diff(json before, json after) {
  drop_bookkeeping(before);
  drop_bookkeeping(after);
  drop_equal_members(before, after, "");
  mark_element_keys(before);
  mark_element_keys(after);
  const std::string old_yaml = open_yaml(before, open_yaml(after, ""));
  const std::string diff = unified_diff(old_yaml, open_yaml(after, old_yaml));
  std::string out;
  std::size_t lines = 0;
  for (const auto line : split(diff, '\n')) {
    if (line.empty() || line == " " || (line.starts_with("@@") && out.empty())) continue;
    if (++lines > kMaxDiffLines) return out + "...\n";
    std::string shown(line.starts_with("@@") ? "..." : line);
    if (const auto mark = shown.find(kFirstMark); mark != std::string::npos) shown.erase(mark, kFirstMark.size());
    out += shown + "\n";
  }
  return out;
}

}  // namespace kubeloop::simulator
