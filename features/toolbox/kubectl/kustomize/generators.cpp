// configMapGenerator and secretGenerator, and the hash at the end of a generated name.
#include <fmt/format.h>

#include "features/toolbox/kubectl/kustomize/steps.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

std::map<std::string, std::string> read_entries(Build& build, const Json& generator) {
  std::map<std::string, std::string> entries;
  const auto add = [&](std::string_view key, std::string_view value) {
    build.count_bytes(sizeof(Json) + key.size() + value.size());
    if (!entries.emplace(key, value).second)
      give_up(fmt::format("configmap {} illegally repeats the key `{}`", text_at(generator, "name"), key));
  };
  Words env_files = generator.value("envs", Words());
  if (!text_at(generator, "env").empty()) env_files.push_back(text_at(generator, "env"));
  for (const std::string& path : env_files) {
    const std::string text = build.read(path);
    if (!is_valid_utf8(text)) give_up(path + " has invalid utf8 bytes");
    for (auto line : split(std::string_view(text).substr(text.starts_with("\xef\xbb\xbf") ? 3 : 0), '\n')) {
      line.remove_prefix(std::min(line.find_first_not_of(kGoSpaces), line.size()));
      if (line.ends_with('\r')) line.remove_suffix(1);
      if (line.empty() || line[0] == '#' || line[0] == '=') continue;
      const auto equals = line.find('=');
      add(line.substr(0, equals), equals == line.npos ? "" : line.substr(equals + 1));
    }
  }
  for (const std::string& literal : generator.value("literals", Words())) {
    const auto equals = literal.find('=');
    if (equals == 0 || equals == literal.npos)
      give_up(fmt::format("invalid literal source {}, expected key=value", literal));
    const std::string value = literal.substr(equals + 1);
    const bool is_quoted = value.size() > 1 && value[0] == value.back() && (value[0] == '"' || value[0] == '\'');
    add(literal.substr(0, equals), is_quoted ? value.substr(1, value.size() - 2) : value);
  }
  for (const std::string& source : generator.value("files", Words())) {
    const auto parts = split(source, '=');
    if (parts.size() > 2 || parts.front().empty() || parts.back().empty())
      give_up(fmt::format("invalid file source {}, expected path or key=path", source));
    add(parts.size() == 2 ? parts[0] : base_name(source), build.read(std::string(parts.back())));
  }
  return entries;
}

// Kustomize breaks long base64 into lines, which also changes the hash.
std::string wrapped_base64(const std::string& bytes) {
  constexpr std::size_t kLineLength = 70;
  std::string encoded = crypto::base64_encode(bytes);
  if (encoded.size() < kLineLength) return encoded;
  std::string lines;
  for (std::size_t at = 0; at < encoded.size(); at += kLineLength) lines += encoded.substr(at, kLineLength) + '\n';
  return lines;
}

Resource generate(Build& build, const std::string& kind, const Json& generator, const Json& common_options) {
  if (text_at(generator, "name").empty()) give_up("a configmap must have a name");
  Resource resource;
  resource.is_generated = true;
  resource.needs_hash = true;
  Json& object = resource.object;
  object = {{"apiVersion", "v1"}, {"kind", kind}, {"metadata", {{"name", generator["name"]}}}};
  if (!text_at(generator, "namespace").empty()) object["metadata"]["namespace"] = generator["namespace"];
  if (kind == "Secret") {
    object["type"] = text_at(generator, "type").empty() ? "Opaque" : text_at(generator, "type");
    object["data"] = Json::object();
  }
  for (const auto& [key, value] : read_entries(build, generator)) {
    const bool is_text = kind == "ConfigMap" && is_valid_utf8(value);
    object[is_text || kind == "Secret" ? "data" : "binaryData"][key] = is_text ? value : wrapped_base64(value);
  }
  for (const Json& options : {common_options, json_at(generator, "options")}) {
    build.count_value(options);
    for (const char* map : {"labels", "annotations"}) {
      if (!json_at(options, map).empty()) object["metadata"][map].update(options[map]);
    }
    if (json_at(options, "immutable") == true) object["immutable"] = true;
    if (json_at(options, "disableNameSuffixHash") == true) resource.needs_hash = false;
  }
  return resource;
}

// The generated object takes the place, the name and the history of the existing one.
void take_over(Resource& existing, Resource generated, bool keeps_data) {
  Json& object = generated.object;
  const auto inherit = [](Json& to, const Json& from, const char* map) {
    if (!json_at(from, map).is_object()) return;
    for (const auto& entry : from[map].items()) to[map].emplace(entry.key(), scalar_text(entry.value()));
  };
  const Json& metadata = existing.object["metadata"];
  for (const char* map : {"labels", "annotations"}) inherit(object["metadata"], metadata, map);
  for (const char* map : {"data", "binaryData"}) {
    if (keeps_data) inherit(object, existing.object, map);
    if (keeps_data && json_at(object, map).empty()) object.erase(map);
  }
  object["metadata"]["name"] = json_at(metadata, "name");
  object["metadata"]["namespace"] = json_at(metadata, "namespace");
  if (existing.id().namespace_.empty()) object["metadata"].erase("namespace");
  existing.object = std::move(object);
  existing.needs_hash &= generated.needs_hash;
}

}  // namespace

void run_generators(Build& build, const Json& kustomization, Resources& resources) {
  for (const auto& [field, kind] : {std::pair("configMapGenerator", "ConfigMap"), {"secretGenerator", "Secret"}}) {
    for (const Json& generator : json_at(kustomization, field)) {
      Resource generated = generate(build, kind, generator, json_at(kustomization, "generatorOptions"));
      const ResourceId wanted = generated.id();
      const auto found = build.find(resources, [key = wanted.key()](const ResourceId& id) { return id.key() == key; });
      const std::string behavior = text_at(generator, "behavior");
      const bool needs_existing = is_in_list(behavior, "merge replace");
      if (found.size() > 1) give_up("found multiple objects that could accept merge of " + wanted.text());
      if (found.empty() == needs_existing) {
        give_up(fmt::format(
            "id {} {}", wanted.text(),
            needs_existing ? "does not exist; cannot merge or replace" : "exists; behavior must be merge or replace"));
      }
      if (needs_existing) {
        take_over(*found[0], std::move(generated), behavior == "merge");
      } else {
        resources.push_back(std::move(generated));
      }
    }
  }
}

void append_hashes(Build& build, Resources& resources) {
  for (Resource& resource : resources) {
    if (!resource.needs_hash) continue;
    const Json& object = resource.object;
    const ResourceId id = resource.id();
    if (!is_in_list(id.kind, "ConfigMap Secret")) give_up("kubeloop: the hash of a " + id.kind + " is not simulated");
    // Unlike `kubectl create --append-hash`, Kustomize leaves the name out.
    Json content{{"kind", id.kind}, {"name", ""}, {"data", object.value("data", Json(""))}};
    if (id.kind == "Secret") content["type"] = text_at(object, "type");
    const char* other_data = id.kind == "Secret" ? "stringData" : "binaryData";
    if (json_at(object, other_data).is_object()) content[other_data] = object[other_data];
    resolve_spellings(content);
    build.remember_id(resource);
    resource.object["metadata"]["name"] = id.name + "-" + content_hash(content);
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
