// Identifies objects, and reads them from the files of the simulated shell.
#include "features/toolbox/kubectl/kustomize/resource.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/record_sizes.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/base/text.hpp"
#include "libs/cel/pattern.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim::kubectl::kustomize {
namespace {

constexpr std::string_view kClusterScopedKinds =
    "APIService CSIDriver CSINode CertificateSigningRequest ClusterRole ClusterRoleBinding ComponentStatus "
    "CustomResourceDefinition IngressClass MutatingWebhookConfiguration Namespace Node PersistentVolume "
    "PodSecurityPolicy PriorityClass RuntimeClass StorageClass ValidatingWebhookConfiguration VolumeAttachment";

// Kustomize writes a folded scalar (">") and reads it again, which adds an empty line before each indented part.
std::string refolded(const std::string& text) {
  if (text.contains(" \n") || text.ends_with(' ') || text.contains('\xf0')) return text;  // it writes these in quotes
  std::string result;
  bool was_indented = true;
  for (const auto line : split(text, '\n')) {
    const bool is_indented = line.starts_with(' ') || line.starts_with('\t');
    result += concatenated({is_indented && !was_indented ? "\n\n" : "\n", line});
    if (!line.empty()) was_indented = is_indented;
  }
  return result.substr(1);
}

// `lines` are those of the document's file, which show how each string was written.
Resource resource_of(api::YamlDocument document, const std::vector<std::string_view>& lines) {
  Resource resource;
  resource.object = std::move(document.value);
  for (const auto& [path, at] : document.positions) {
    const auto line = static_cast<std::size_t>(at.line - 1);
    const auto column = static_cast<std::size_t>(at.column - 1);
    const char mark = line < lines.size() && column < lines[line].size() ? lines[line][column] : ' ';
    if (!std::string_view("\"'|>").contains(mark)) continue;
    const Json::json_pointer pointer(path);
    if (!resource.object.contains(pointer) || !resource.object[pointer].is_string()) continue;
    Json& value = resource.object[pointer];
    if (mark == '>' && !path.starts_with("/metadata/annotations/")) value = refolded(value);
    resource.quoted.emplace(pointer.back(), value);
  }
  return resource;
}

}  // namespace

bool ResourceId::is_cluster_scoped() const {
  const bool is_built_in = !group.contains('.') || group.ends_with(".k8s.io");
  return is_built_in && is_in_list(kind, kClusterScopedKinds);
}

std::string ResourceId::effective_namespace() const {
  if (is_cluster_scoped()) return "_non_namespaceable_";
  return namespace_.empty() ? "default" : namespace_;
}

bool ResourceId::has_type(const ResourceId& pattern) const {
  return (pattern.kind.empty() || pattern.kind == kind) && (pattern.group.empty() || pattern.group == group) &&
         (pattern.version.empty() || pattern.version == version);
}

bool ResourceId::matches(const ResourceId& pattern) const {
  return has_type(pattern) && (pattern.name.empty() || pattern.name == name) &&
         (pattern.namespace_.empty() || pattern.namespace_ == effective_namespace());
}

std::string ResourceId::key() const {
  return concatenated({group, "/", version, "/", kind, "/", effective_namespace(), "/", name});
}

std::string ResourceId::text() const {
  const auto shown = [](const std::string& part, const char* otherwise) { return part.empty() ? otherwise : part; };
  return fmt::format("{}.{}.{}/{}.{}", shown(kind, "[noKind]"), shown(version, "[noVer]"), shown(group, "[noGrp]"),
                     shown(name, "[noName]"), shown(namespace_, "[noNs]"));
}

ResourceId id_of(const Json& object) {
  const auto part = [&](std::string_view path) {
    const Json& value = json_at(object, path);
    return value.is_null() ? "" : scalar_text(value);
  };
  const std::string api_version = part("apiVersion");
  const auto slash = api_version.find('/');
  return {slash == api_version.npos ? "" : api_version.substr(0, slash), api_version.substr(slash + 1), part("kind"),
          part("metadata.name"), part("metadata.namespace")};
}

ResourceId pattern_of(const Json& selector) {
  return {text_at(selector, "group"), text_at(selector, "version"), text_at(selector, "kind"),
          text_at(selector, "name"), text_at(selector, "namespace")};
}

bool Resource::has_any_id(const std::function<bool(const ResourceId&)>& test) const {
  return test(id()) || std::ranges::any_of(earlier_ids, test);
}

bool Resource::has_metadata(const Json& selector) const {
  for (const std::string map : {"label", "annotation"}) {
    const std::string text = text_at(selector, map + "Selector");
    if (text.empty()) continue;
    const auto parsed = api::parse_label_selector(text);
    if (!parsed) give_up(parsed.error().message());
    std::map<std::string, std::string> pairs;
    for (const auto& pair : json_at(object, "metadata." + map + "s").items())
      pairs[pair.key()] = scalar_text(pair.value());
    if (!parsed->matches(pairs)) return false;
  }
  return true;
}

std::string Build::resolve(const std::string& path) const {
  const std::string absolute = directories.empty() ? shell.absolute(path) : absolute_path(directories.back(), path);
  if (const auto entry = shell.process().files->look_up(absolute); entry && entry->file) return entry->path;
  if (path.contains("://") || path.starts_with("git@") || path.starts_with("github.com/"))
    give_up(fmt::format("kubeloop: remote resources are not simulated: {}; name a local file or directory", path));
  give_up(fmt::format("lstat {}: no such file or directory", absolute));
}

std::string Build::read(const std::string& path) {
  const std::string resolved = resolve(path);
  if (shell.find_file(resolved)->kind != File::Kind::kRegular)
    give_up(fmt::format("'{}' must resolve to a file", resolved));
  if (!may_read_outside_ && !is_within(resolved, directories.back()))
    give_up(fmt::format("security; file '{}' is not in or below '{}'", resolved, directories.back()));
  if (++files_ > kMaxFiles) give_up(fmt::format("kubeloop: the kustomization reads more than {} files", kMaxFiles));
  std::string text = read_file(shell, resolved);
  count_bytes(text.size());
  count_comparisons(static_cast<std::size_t>(std::ranges::count(text, '\n')));
  return text;
}

Resources Build::parse_resources(std::string_view text, const std::string& name) {
  constexpr std::size_t kScansPerByte = 200;
  shell.scan(text.size() * kScansPerByte);
  api::YamlReading reading = api::read_manifest_text(text, api::YamlDialect::kKustomize);
  for (const auto& warning : reading.warnings) {
    if (!reading.error && warning.kind == api::YamlProblem::Kind::kRepeatedKey) reading.error = warning;
  }
  if (reading.error) give_up("MalformedYAMLError: " + reading.error->text(name));
  const auto lines = split(text, '\n');
  Resources resources;
  for (auto& document : reading.documents) {
    if (is_nothing(document.value) || document.value.empty()) continue;
    count_value(document.value);
    const ResourceId id = id_of(document.value);
    if (id.kind.empty() || id.name.empty())
      give_up(fmt::format("missing {} in an object of {}", id.kind.empty() ? "kind" : "metadata.name", name));
    resources.push_back(resource_of(std::move(document), lines));
  }
  return resources;
}

void Build::count_bytes(std::size_t bytes) {
  bytes_ += bytes;
  if (bytes_ > kMaxBuildBytes)
    give_up(fmt::format("kubeloop: the kustomization is larger than {} MiB", kMaxBuildBytes >> 20));
  shell.use_memory(bytes);
}

void Build::count_value(const Json& value, std::size_t depth) {
  if (depth > api::kMaxYamlDepth)
    give_up(fmt::format("kubeloop: an object is nested more than {} levels deep", api::kMaxYamlDepth));
  count_bytes(sizeof(Json) + scalar_text(value).size());
  if (!value.is_structured()) return;
  for (const auto& member : value.items()) {
    count_bytes(member.key().size());
    count_value(member.value(), depth + 1);
  }
}

void Build::count_comparisons(std::size_t count) {
  constexpr std::size_t kScansPerComparison = 200;
  comparisons_ += count;
  if (comparisons_ > kMaxBuildComparisons)
    give_up(fmt::format("kubeloop: the kustomization needs more than {} comparisons", kMaxBuildComparisons));
  shell.scan(count * kScansPerComparison);
}

void Build::set_text(Json& field, std::string text) {
  count_bytes(sizeof(Json) + text.size());
  field = std::move(text);
}

void Build::remember_id(Resource& resource) {
  count_bytes(kBytesOfRecord + resource.earlier_ids.emplace_back(resource.id()).text().size());
}

std::vector<Resource*> Build::find(Resources& resources, const std::function<bool(const ResourceId&)>& test) {
  std::vector<Resource*> found;
  for (Resource& resource : resources) {
    count_comparisons(1 + resource.earlier_ids.size());
    if (resource.has_any_id(test)) found.push_back(&resource);
  }
  return found;
}

std::function<bool(std::string_view)> Build::compile(const std::string& expression) {
  auto pattern = cel::Pattern::compile(expression);
  if (!pattern) give_up(pattern.error());
  count_comparisons(pattern->program_size());
  return [this, pattern = std::move(*pattern)](std::string_view text) {
    shell.scan(text.size() * pattern.program_size());
    return pattern.is_found_in(text);
  };
}

bool is_in_list(std::string_view word, std::string_view list) {
  return !word.contains(' ') && concatenated({" ", list, " "}).contains(concatenated({" ", word, " "}));
}

bool is_nothing(const Json& value) {
  return value.is_null() || (value.is_binary() && api::resolve_plain_scalar(scalar_text(value)) == Json());
}

std::string scalar_text(const Json& value) {
  if (value.is_binary()) return {value.get_binary().begin(), value.get_binary().end()};
  if (value.is_string()) return value.get<std::string>();
  return value.is_structured() ? "" : value.dump();
}

void resolve_spellings(Json& value) {
  if (value.is_structured()) {
    for (Json& member : value) resolve_spellings(member);
  } else if (value.is_binary()) {
    value = api::resolve_plain_scalar(scalar_text(value)).value_or(Json());
    if (value.is_string()) value = scalar_text(value) + "T00:00:00Z";  // a date
  }
}

void normalize_metadata(Json& object, const std::string& map) {
  Json& metadata = object["metadata"];
  if (!metadata[map].is_object() || metadata[map].empty()) {
    metadata.erase(map);
    return;
  }
  for (Json& value : metadata[map]) value = scalar_text(value);
}

}  // namespace kubeloop::kubelet_sim::kubectl::kustomize
