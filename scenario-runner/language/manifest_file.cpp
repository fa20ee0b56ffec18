// Takes Lists apart, and reads the JSON that is not YAML.
#include "scenario-runner/language/manifest_file.hpp"

#include <optional>
#include <sstream>

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// What `jq` prints. Nothing when the text is something else.
std::optional<std::vector<api::YamlDocument>> parse_json_objects(std::string_view text) {
  if (text.size() > api::kMaxYamlBytes) return std::nullopt;
  std::vector<api::YamlDocument> documents;
  std::istringstream stream{std::string(text)};
  try {
    while (!(stream >> std::ws).eof()) {
      if (stream.peek() != '{') return std::nullopt;
      const auto from = static_cast<std::size_t>(stream.tellg());
      json skipped;
      stream >> skipped;
      // Once more as YAML, which has limits for the depth and the number of values.
      auto read = api::parse_yaml(text.substr(from, static_cast<std::size_t>(stream.tellg()) - from), "");
      if (!read || read->empty()) return std::nullopt;
      documents.emplace_back().value = std::move(read->front().value);
    }
  } catch (const json::exception&) {
    return std::nullopt;
  }
  return documents;
}

std::map<std::string, api::Position> positions_below(const std::map<std::string, api::Position>& all,
                                                     const std::string& pointer) {
  std::map<std::string, api::Position> below;
  if (const auto own = all.find(pointer); own != all.end()) below[""] = own->second;
  for (auto it = all.lower_bound(pointer + "/"); it != all.end() && it->first.starts_with(pointer + "/"); ++it) {
    below[it->first.substr(pointer.size())] = it->second;
  }
  return below;
}

void add_without_lists(api::YamlDocument document, std::vector<api::YamlDocument>& objects) {
  if (!is_manifest_list(document.value)) {
    objects.push_back(std::move(document));
    return;
  }
  const std::string list_kind = document.value["kind"];
  json& items = document.value["items"];
  for (std::size_t i = 0; i < items.size(); ++i) {
    api::YamlDocument item;
    item.value = std::move(items[i]);
    item.positions = positions_below(document.positions, "/items/" + std::to_string(i));
    item.key_positions = positions_below(document.key_positions, "/items/" + std::to_string(i));
    if (list_kind != "List" && item.value.is_object()) {  // the items of a PodList do not say what they are
      item.value.emplace("kind", list_kind.substr(0, list_kind.rfind("List")));
      item.value.emplace("apiVersion", document.value.value("apiVersion", json()));
    }
    add_without_lists(std::move(item), objects);
  }
}

}  // namespace

bool is_manifest_list(const json& object) {
  if (!object.contains("kind") || !object.contains("items") || !object["kind"].is_string()) return false;
  return object["items"].is_array() && object["kind"].get_ref<const std::string&>().ends_with("List");
}

Result<std::vector<api::YamlDocument>> parse_manifests(std::string_view text, const std::string& path) {
  auto documents = api::parse_yaml(text, path);
  if (!documents) {
    auto stream = parse_json_objects(text);
    if (!stream) return documents;
    documents = std::move(*stream);
  }
  std::vector<api::YamlDocument> objects;
  for (auto& document : *documents) add_without_lists(std::move(document), objects);
  return objects;
}

}  // namespace kubeloop::simulator
