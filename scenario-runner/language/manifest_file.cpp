// Finds the files of manifests, and parses each once.
#include "scenario-runner/language/manifest_file.hpp"

#include <fmt/format.h>
#include <filesystem>
#include <map>

#include "clusters/flow/confidential_inputs.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/language/helm_templates.hpp"
#include "scenario-runner/language/path_kind.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

Result<std::vector<std::string>> manifest_files_in(const std::string& directory, const ManifestNote& note) {
  namespace fs = std::filesystem;
  std::vector<std::string> files;
  std::error_code error;
  std::size_t entries = 0;
  for (fs::recursive_directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
    if (++entries > kMaxManifestEntries)
      return failure(413, "", fmt::format("{}: more than {} files", directory, kMaxManifestEntries));
    const std::string path = entry->path().string();
    const std::string name = to_lower(entry->path().filename().string());
    if (name.starts_with('.')) {
      entry.disable_recursion_pending();
    } else if (std::error_code ignored; entry->is_symlink(ignored) && entry->is_directory(ignored)) {
      if (note) note(path + " is left out: links to directories are not followed; to check it, name it");
    } else if (const auto package = package_at(path); package && !package->marker.empty()) {
      return failure(400, "BadRequest",
                     fmt::format("{0} must be rendered: use `kubeloop run {0}`, or pass the output of `{1} {0}`",
                                 package->path,
                                 package->kind == PathKind::kChart ? "helm template" : "kubectl kustomize"));
    } else if (name.ends_with(".yaml") || name.ends_with(".yml") || name.ends_with(".json")) {
      if (const std::string proper = proper_marker_name(path); !proper.empty())
        return failure(400, "BadRequest", fmt::format("{}: to be rendered, this file must be named {}", path, proper));
      files.push_back(path);
    }
  }
  if (error) return failure(400, "BadRequest", directory + ": " + error.message());
  std::ranges::sort(files);
  return files;
}

// Why a file in a directory of manifests is not applied; "" if it is.
std::string why_no_manifest(PathKind kind) {
  if (kind == PathKind::kManifests || kind == PathKind::kUnknown) return "";
  if (kind == PathKind::kScenarios) return "it is a scenario; to run it, name it";
  return "it has no Kubernetes object";
}

Result<Manifests> read_manifest_files(const std::string& path, api::YamlDialect dialect, const ManifestWarning& warn,
                                      const ManifestNote& note) {
  std::error_code ignored;
  const bool is_directory = std::filesystem::is_directory(path, ignored), is_strict = dialect == api::YamlDialect::kOwn;
  const auto files = is_directory ? manifest_files_in(path, note) : std::vector{path};
  if (!files) return failure(files.error());
  Manifests manifests;
  std::size_t bytes = 0;
  for (const auto& file : *files) {
    const Pipes pipes = is_directory || is_strict ? Pipes::kRefuse : Pipes::kRemember;
    const auto text = read_user_file(file, {api::kMaxManifestBytes, pipes});
    if (!text) return failure(text.error());
    bytes += text->size();
    if (bytes > api::kMaxManifestBytes)
      return failure(413, "", fmt::format("{}: more than {} MiB of manifests", path, api::kMaxManifestBytes >> 20));
    if (const auto why = is_directory && !is_strict ? why_no_manifest(kind_of_text(*text, file)) : ""; !why.empty()) {
      if (note) note(fmt::format("{} is left out: {}", file, why));
      continue;
    }
    const auto objects = parse_manifests(*text, file, warn, dialect);
    if (!objects) return objects;
    manifests.insert(manifests.end(), objects->begin(), objects->end());
  }
  return manifests;
}

struct ParsedManifests {
  std::string text;
  api::YamlReading reading;  // without its documents
  Manifests objects;
};

// The search for scenarios, the linter and the run all ask for the same files. Valid until the next call.
const ParsedManifests& parsed_once(const std::string& text, const std::string& name, api::YamlDialect dialect) {
  thread_local std::map<std::pair<std::string, api::YamlDialect>, ParsedManifests> known;
  thread_local std::size_t bytes = 0;
  if (const ParsedManifests& same = known[{name, dialect}]; same.text == text) return same;
  bytes += text.size();
  if (bytes > api::kMaxManifestBytes) {
    known.clear();
    bytes = text.size();
  }
  ParsedManifests& parsed = known[{name, dialect}] = {text, api::read_manifest_text(text, dialect), {}};
  note_documents(text, parsed.reading);
  const HelmTemplates templates(text);
  for (auto& document : std::exchange(parsed.reading.documents, {})) {
    const auto start = document.positions.find("/kind");
    const std::string& source = templates.at_line(start == document.positions.end() ? 0 : start->second.line);
    const std::string chart = source.contains("/templates/") ? source.substr(0, source.find('/')) : "";
    parsed.objects.push_back(std::make_shared<Manifest>(name, std::move(document), source, chart));
  }
  return parsed;
}

}  // namespace

FieldOrigin origin_of_field(const Manifest& manifest, const std::string& pointer, const std::string& part) {
  const api::YamlDocument& document = manifest.document;
  if (manifest.trace) return manifest.trace(document.value, pointer.empty() ? "/kind" : pointer, part);
  std::string written = pointer;
  while (!written.empty() && !document.positions.contains(written)) written.resize(written.rfind('/'));
  const auto& positions = document.key_positions.contains(written) ? document.key_positions : document.positions;
  const auto position = positions.find(written);
  return {{manifest.path, position == positions.end() ? 0 : position->second.line}};
}

Result<Manifests> parse_manifests(const std::string& text, const std::string& path, const ManifestWarning& warn,
                                  api::YamlDialect dialect) {
  const std::string name = path == "-" ? "stdin" : path;
  const ParsedManifests& parsed = parsed_once(text, name, dialect);
  const api::YamlReading& reading = parsed.reading;
  if (dialect == api::YamlDialect::kOwn && reading.first_problem())
    return failure(400, "Invalid", reading.first_problem()->text(name));
  if (!reading.first_problem()) return parsed.objects;
  const HelmTemplates templates(text);
  const auto report = [&](const api::YamlProblem& problem, bool is_warning) {
    const bool is_repetition = problem.kind == api::YamlProblem::Kind::kRepeatedKey;
    const int line = problem.position.line;
    const bool is_tag = problem.kind == api::YamlProblem::Kind::kUnknownTag;  // it may be a password
    const std::string message = is_tag ? "! begins a tag, which is not supported; quote the value" : problem.message;
    if (warn)
      warn({FindingRule::kYamlSyntax, name, line, message + (is_repetition ? "; the last value counts" : ""),
            problem.advice, is_warning, templates.at_line(line)});
  };
  for (const auto& warning : reading.warnings) report(warning, true);
  if (!reading.error) return parsed.objects;
  report(*reading.error, false);
  return failure(400, "Invalid", reading.error->text(name));
}

Result<Manifests> read_manifests(const std::string& path, const ManifestWarning& warn, const ManifestNote& note) {
  return read_manifest_files(path, api::YamlDialect::kKubectl, warn, note);
}

Result<Manifests> read_applied_manifests(const std::string& path) {
  return read_manifest_files(path, api::YamlDialect::kOwn, nullptr, nullptr);
}

std::vector<std::string> applied_file_names(const json& step) {
  std::vector<std::string> names;
  for (const json& name : api::member_of(step, "file")) {  // a string yields itself
    if (name.is_string() && name != "") names.push_back(name);
  }
  return names;
}

Manifests applied_manifests(const std::string& scenario_path, const json& step) {
  Manifests all;
  for (const auto& name : applied_file_names(step)) {
    if (auto read = read_applied_manifests(path_beside(scenario_path, name)))
      all.insert(all.end(), read->begin(), read->end());
  }
  return all;
}

}  // namespace kubeloop::simulator
