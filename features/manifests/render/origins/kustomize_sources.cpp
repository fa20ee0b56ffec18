// Reads a kustomization and all that it names. Each way to change an object becomes a tree of the fields that it sets.
#include "features/manifests/render/origins/kustomize_sources.hpp"

#include <algorithm>
#include <filesystem>
#include <tuple>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/base/whole_files.hpp"
#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::simulator::origins {
namespace {

constexpr std::size_t kMaxKustomizeFiles = 5000;
constexpr std::size_t kMaxKustomizeDepth = 50;

// A document that has only `leaf`, at a JSON pointer. The nodes on the way have the line `place`.
Written document_with(const std::string& pointer, Written leaf, const SourceLine& place) {
  auto tokens = split(pointer, '/');
  tokens.resize(std::min<std::size_t>(tokens.size(), api::kMaxYamlDepth));
  for (std::size_t i = tokens.size() - 1; i > 0; --i) {
    std::string key(tokens[i]);
    for (std::size_t at = key.find('~'); at != std::string::npos; at = key.find('~', at + 1))
      key.replace(at, 2, key.substr(at).starts_with("~1") ? "/" : "~");
    leaf.key = key == "-" || parse_number<unsigned>(key) ? std::string(kListItem) : key;
    Written parent{"", place};
    parent.children.push_back(std::move(leaf));
    leaf = std::move(parent);
  }
  return leaf;
}

// For the entries of `images`: the new image, made of the texts that the entry has.
Written written_image(const Written& entry) {
  // Argo CD has "NAME=NEW_NAME:TAG" in place of a map.
  if (entry.children.empty())
    return document_with("/image", {"", entry.place, entry.value.substr(entry.value.find('=') + 1)}, entry.place);
  const Written& name = entry["newName"] ? entry["newName"] : entry["name"];
  const Written& version = entry["digest"] ? entry["digest"] : entry["newTag"];
  Written image{"image", version ? version.place : name.place, name.value + kComputed + version.value};
  if (version.key == "newTag") image.value = name.value + ":" + version.value;
  image.ingredients.literals = {{name.value, name.place}, {version.value, version.place}};
  return document_with("/image", image, image.place);
}

// For KEY=VALUE.
Written written_assignment(const Written& line) {
  const std::size_t equals = std::min(line.value.find('='), line.value.size());
  const std::string_view value = std::string_view(line.value).substr(std::min(equals + 1, line.value.size()));
  return {line.value.substr(0, equals), line.place, std::string(trim(value, "\"'"))};
}

bool is_remote_resource(const std::string& name) {
  const std::string first = name.substr(0, name.find('/'));
  return name.contains("://") || name.starts_with("git@") || (name.contains('/') && first.ends_with(".com"));
}

// An error lists the directories on the way to its cause, and these often have the name of an object. kubectl may
// print the error as a quoted string, with backslashes.
std::string without_existing_paths(std::string error) {
  std::erase(error, '\\');
  std::string rest;
  for (const std::string_view word : split(error, ' ')) {
    const std::string path(trim(word, "'\":,\n\t"));
    const bool is_path = path.starts_with("../") || (path.starts_with('/') && path_exists(path));
    if (!is_path) rest += concatenated({word, " "});
  }
  return rest;
}

// A target's name or kind may be a regular expression, which counts as matching all.
std::string plain_target(const std::string& text) {
  return text.find_first_of("*+?|([\\^$") == std::string::npos ? text : "";
}

}  // namespace

KustomizeSources::KustomizeSources(const std::string& kustomization_file)
    : top_{source_path("", kustomization_file), 1} {
  add_kustomization(top_.file, 0);
}

KustomizeSources::KustomizeSources(const Written& overlay, const std::string& directory,
                                   const std::vector<std::string>& resources)
    : top_(overlay.place) {
  for (const std::string& path : resources) add_resource({overlay, "", 0}, {"", top_, path}, entries_.size());
  add_level({overlay, directory, 0});
}

std::vector<Written> KustomizeSources::note_error(WrittenFile file, const std::string& path) {
  if (file.error_line > 0) unreadable_.push_back({path, file.error_line});
  return std::move(file.documents);
}

std::vector<Written> KustomizeSources::read_named(const Level& level, const Written& name) {
  if (!name || is_remote_resource(name.value) || ++files_read_ > kMaxKustomizeFiles) return {};
  const std::string path = source_path(level.directory, name.value);
  if (std::error_code ignored; !std::filesystem::is_regular_file(path, ignored)) unreadable_.push_back(name.place);
  return note_error(read_written(path), path);
}

void KustomizeSources::add_kustomization(const std::string& file, std::size_t scope) {
  if (open_files_.size() >= kMaxKustomizeDepth || ++files_read_ > kMaxKustomizeFiles) return;
  open_files_.push_back(file);
  for (const Written& document : note_error(read_written(file), file)) {
    const bool is_component = document["kind"].value == "Component";
    const std::string version = is_component ? "kustomize.config.k8s.io/v1alpha1" : "kustomize.config.k8s.io/v1beta1";
    if (const Written& kind = document["kind"]; kind && !is_component && kind.value != "Kustomization")
      unreadable_.push_back(kind.place);
    if (const Written& written = document["apiVersion"]; written && written.value != version)
      unreadable_.push_back(written.place);
    add_level({document, std::filesystem::path(file).parent_path().string(), scope});
  }
  open_files_.pop_back();
}

void KustomizeSources::add_level(const Level& level) {
  const Written& keys = level.kustomization;
  for (const char* list : {"resources", "bases"}) {
    for (const Written& name : keys[list].children) add_resource(level, name, entries_.size());
  }
  for (const Written& generator : keys["configMapGenerator"].children) add_generator(level, generator, "ConfigMap");
  for (const Written& generator : keys["secretGenerator"].children) add_generator(level, generator, "Secret");
  for (const Written& chart : keys["helmCharts"].children) {
    auto values = read_named(level, chart["valuesFile"]);
    values.push_back(chart["valuesInline"]);
    for (Written& tree : values)
      entries_.push_back({.tree = std::move(tree), .role = SourceTree::Role::kValues, .scope = level.scope});
  }
  for (const Written& name : keys["components"].children) add_resource(level, name, level.scope);
  for (const char* list : {"patchesStrategicMerge", "patches", "patchesJson6902"}) {
    for (const Written& patch : keys[list].children) add_patch(level, patch);
  }
  add_settings(level);
  note_mentions(keys, level.directory);
}

void KustomizeSources::add_resource(const Level& level, const Written& name, std::size_t scope) {
  const auto package = package_at(source_path(level.directory, name.value));
  if (package && package->kind == PathKind::kKustomization) {
    const std::string file = source_path("", package->marker);
    if (std::ranges::count(open_files_, file) == 0) return add_kustomization(file, scope);
    return unreadable_.push_back(name.place);
  }
  for (Written& document : read_named(level, name)) {
    const bool is_list = document["kind"].value.ends_with("List") && document["items"];
    for (Written& object : is_list ? std::vector(document["items"].children) : std::vector{std::move(document)}) {
      const Written& object_name = object["metadata"]["name"];
      if (!object["kind"] || !object_name) unreadable_.push_back(object.place);
      mentions_.push_back({object_name.value, object_name.place});
      Entry entry{.is_resource = true, .kind = object["kind"].value, .name = object_name.value};
      entry.tree = std::move(object);
      entries_.push_back(std::move(entry));
    }
  }
}

void KustomizeSources::add_generator(const Level& level, const Written& generator, const std::string& kind) {
  Written data{"data", generator.place};
  const auto read_lines = [&](const Written& entry, const std::string& name) {
    const std::string path = source_path(level.directory, name);
    if (!path_exists(path)) unreadable_.push_back(entry.place);
    return written_lines(++files_read_ > kMaxKustomizeFiles ? "" : read_source_text(path), {path, 1});
  };
  for (const Written& literal : generator["literals"].children) data.children.push_back(written_assignment(literal));
  for (const Written& file : generator["envs"].children) {
    for (const Written& line : read_lines(file, file.value)) data.children.push_back(written_assignment(line));
  }
  for (const Written& file : generator["files"].children) {
    const std::size_t equals = file.value.find('=');
    const std::string name = file.value.substr(equals == std::string::npos ? 0 : equals + 1);
    const std::string key = std::filesystem::path(file.value.substr(0, equals)).filename().string();
    data.children.push_back({key, file.place, {kComputed}, {}, read_lines(file, name)});
  }
  Written object = document_with("/metadata/name", generator["name"], generator.place);
  object.children.push_back({"kind", generator.place, kind});
  object.children.push_back(std::move(data));
  entries_.push_back({.tree = std::move(object), .is_resource = true, .kind = kind, .name = generator["name"].value});
}

void KustomizeSources::add_patch(const Level& level, const Written& entry) {
  const Written& text = entry.children.empty() ? entry : entry["patch"];
  const bool is_inline = entry["patch"] || text.value.contains('\n');
  auto patches = is_inline ? note_error(parse_written(text), text.place.file)
                           : read_named(level, entry.children.empty() ? entry : entry["path"]);
  const Written& target = entry["target"];
  for (Written& patch : patches) {
    note_mentions(patch, level.directory);
    Entry change{.kind = plain_target((target ? target : patch)["kind"].value),
                 .name = plain_target((target ? target : patch["metadata"])["name"].value),
                 .scope = level.scope};
    for (const Written& operation : patch.children) {
      if (operation.key != kListItem || !operation["value"]) continue;
      change.tree = document_with(operation["path"].value, operation["value"], operation["path"].place);
      entries_.push_back(change);
    }
    // These only select the object.
    std::erase_if(patch.children, [](const Written& node) { return node.key == "kind" || node.key == "apiVersion"; });
    for (Written& node : patch.children) {
      if (node.key == "metadata")
        std::erase_if(node.children, [](const Written& field) { return field.key == "name"; });
    }
    change.tree = std::move(patch);
    entries_.push_back(std::move(change));
  }
}

void KustomizeSources::add_settings(const Level& level) {
  const Written& keys = level.kustomization;
  const auto add_anywhere = [&](Written tree) {
    entries_.push_back({.tree = std::move(tree), .role = SourceTree::Role::kFragment, .scope = level.scope});
  };
  for (const char* key : {"namespace", "targetNamespace"}) {
    if (keys[key]) add_anywhere(document_with("/metadata/namespace", keys[key], keys[key].place));
  }
  add_anywhere(keys["commonLabels"]);
  add_anywhere(document_with("/annotations", keys["commonAnnotations"], keys.place));
  for (const Written& labels : keys["labels"].children) {
    const bool is_everywhere = labels["includeSelectors"].value == "true";
    add_anywhere(is_everywhere ? labels["pairs"] : document_with("/labels", labels["pairs"], labels.place));
  }
  for (const Written& replicas : keys["replicas"].children) {
    if (!replicas["count"]) continue;
    entries_.push_back({.tree = document_with("/spec/replicas", replicas["count"], replicas.place),
                        .name = replicas["name"].value,
                        .scope = level.scope});
  }
  for (const Written& image : keys["images"].children) add_anywhere(written_image(image));
}

// The name of a file that exists is no suspect, because an error lists all files on the way to its cause. Neither are
// the words that each message about a patch has.
void KustomizeSources::note_mentions(const Written& node, const std::string& directory) {
  mentions_.push_back({"unknown field \"" + node.key + "\"", node.place});
  const bool is_usual = node.key == "kind" || node.key == "apiVersion" || node.key == "op" || node.key == "version" ||
                        node.key == "group" || node.key == "behavior";
  if (!is_usual && !node.value.empty() && !path_exists(source_path(directory, node.value)))
    mentions_.push_back({node.value, node.place});
  for (const Written& child : node.children) note_mentions(child, directory);
}

SourceLine KustomizeSources::place_of_error(const std::string& error) const {
  if (!unreadable_.empty()) return unreadable_.front();
  const std::string message = without_existing_paths(error);
  if (const auto id = message.find("already registered id: "); id != std::string::npos) {
    // "Service.v1.[noGrp]/web.shop". The later of the two objects is the one that cannot be added.
    const auto last = std::find_if(entries_.rbegin(), entries_.rend(), [&](const Entry& entry) {
      return entry.is_resource && message.find(" " + entry.kind + ".", id) != std::string::npos &&
             message.find("/" + entry.name + ".", id) != std::string::npos;
    });
    if (last != entries_.rend()) return last->tree["metadata"]["name"].place;
  }
  const WrittenText* longest = nullptr;
  for (const WrittenText& mention : mentions_) {
    if (longest != nullptr && mention.text.size() < longest->text.size()) continue;
    if (contains_word(message, mention.text)) longest = &mention;
  }
  return longest == nullptr ? top_ : longest->place;
}

// Prefixes, suffixes and hashes only make a name longer, so the longest written name within the object's is its own.
std::vector<std::size_t> KustomizeSources::resources_of(const nlohmann::json& object) const {
  const auto& metadata = api::member_of(object, "metadata");
  std::vector<std::size_t> found;
  std::tuple<bool, std::size_t, bool> best;
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const Entry& entry = entries_[i];
    if (!entry.is_resource || entry.kind != api::text_at(object, "kind")) continue;
    const bool has_name = api::text_at(metadata, "name").contains(entry.name);
    const std::string& space = entry.tree["metadata"]["namespace"].value;
    const std::tuple rank(has_name, has_name ? entry.name.size() : 0,
                          space.empty() || space == api::text_at(metadata, "namespace"));
    if (rank > best) found.clear();
    best = std::max(best, rank);
    if (rank == best && has_name) found.push_back(i);
  }
  return found;
}

SourceLine KustomizeSources::trace(const nlohmann::json& object, const std::string& pointer,
                                   const std::string& part) const {
  const std::vector<std::size_t> resources = resources_of(object);
  const std::string& name = api::text_at(api::member_of(object, "metadata"), "name");
  ObjectSources sources{.used_values = {"^."}};
  for (std::size_t i = 0; i < entries_.size(); ++i) {
    const Entry& entry = entries_[i];
    const auto applies_to = [&](std::size_t resource) {
      if (entry.is_resource) return resource == i;
      const bool has_name = entry.name.empty() || entry.name.contains(entries_[resource].name);
      return has_name && entry.scope <= resource && resource < i;
    };
    const bool is_selected =
        (entry.kind.empty() || entry.kind == api::text_at(object, "kind")) && name.contains(entry.name);
    // An object of a remote base or a chart has no resource here, but may have been patched.
    const bool applies = resources.empty() || std::ranges::any_of(resources, applies_to);
    const bool is_foreign_chart = entry.role == SourceTree::Role::kValues && !resources.empty();
    if (is_selected && applies && !is_foreign_chart)
      sources.trees.push_back({&entry.tree, entry.role, static_cast<int>(i)});
  }
  const SourceLine fallback = resources.empty() ? top_ : entries_[resources.front()].tree.place;
  return find_written_line(sources, object, pointer, part).value_or(fallback);
}

}  // namespace kubeloop::simulator::origins
