// Walks the directories, and tells manifests from the files of other tools by their top-level keys.
#include "features/manifests/find/repository.hpp"

#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <functional>
#include <iterator>
#include <utility>

#include "clusters/flow/confidential_inputs.hpp"
#include "features/manifests/find/deployers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/api/schema/custom_groups.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/scenario_folders.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

// These tools' files have the header of an object, but no API server takes them. "v1alpha1" is Talos.
constexpr auto kGroupsOfOtherTools = std::to_array<std::string_view>(
    {"config.k8s.io", "kubeadm.k8s.io", "audit.k8s.io", "kind.x-k8s.io", "k3d.io", "k0sctl.k0sproject.io", "eksctl.io",
     "skaffold", "backstage.io", "kpt.dev", "builtin", "v1alpha1", "cli.kyverno.io", "chainsaw.kyverno.io", "kuttl.dev",
     "viaduct.ai", "ctlptl.dev", "score.dev"});

bool belongs_to_another_tool(const json& document) {
  const std::string& version = api::text_at(document, "apiVersion");
  const std::string group = version.substr(0, version.find('/'));
  const auto is_its_group = [&group](std::string_view other) {
    return group == other || group.ends_with(concatenated({".", other}));
  };
  const bool is_kubeconfig = version == "v1" && api::text_at(document, "kind") == "Config";
  return is_kubeconfig || version.starts_with("ENC[") || std::ranges::any_of(kGroupsOfOtherTools, is_its_group);
}

// A manifest with one mistake in its header is still meant as one.
bool is_meant_for_a_cluster(const json& document) {
  if (!document.is_object() || belongs_to_another_tool(document)) return false;
  std::set<std::string> keys;
  for (const auto& member : document.items()) {
    const std::string key = to_lower(member.key());
    // Data, such as a search index, may have any word as a key.
    if (!member.value().is_structured() || (key != "kind" && key != "apiversion")) keys.insert(key);
  }
  if (keys.contains("metadata")) return keys.contains("apiversion") || keys.contains("kind");
  const std::string& version = api::text_at(document, "apiVersion");
  return keys.contains("kind") && !version.empty() &&
         (keys.contains("spec") || !api::is_custom_group(api::group_of(version)));
}

struct SurveyedFile {
  std::string why_skipped{};  // "" for manifests
  bool is_foreign = false;
  bool is_left_out = false;
  bool is_scenario = false;
  std::vector<api::YamlDocument> documents{};
};

SurveyedFile survey_broken_text(const std::string& text, const api::YamlProblem& problem) {
  const bool has_header = text.contains("apiVersion") && text.contains("kind");
  const bool has_braces = text.contains("{{") || text.contains("{%");
  if (!has_header)
    return {"it has no Kubernetes object", has_braces || problem.kind == api::YamlProblem::Kind::kUnknownTag};
  return has_braces ? SurveyedFile{"it is a template, or has a syntax error", false, true} : SurveyedFile();
}

SurveyedFile survey_text(const std::string& text, const std::string& path) {
  if (text.contains("kubeloop") && kind_of_text(text, path) == PathKind::kScenarios)
    return {.why_skipped = "it is a scenario; to run it, name it", .is_scenario = true};
  api::YamlReading reading = api::read_manifest_text(text);
  if (reading.error) return survey_broken_text(text, *reading.error);
  if (std::ranges::any_of(reading.documents, is_meant_for_a_cluster, &api::YamlDocument::value))
    return {.documents = std::move(reading.documents)};
  const auto is_encrypted = [](const json& value) { return api::text_at(value, "apiVersion").starts_with("ENC["); };
  if (std::ranges::any_of(reading.documents, is_encrypted, &api::YamlDocument::value))
    return {"SOPS has encrypted even its kind", true, true};
  const bool is_values = fs::path(path).filename().string().contains("values");
  const bool has_header = std::ranges::any_of(reading.documents, [is_values](const api::YamlDocument& document) {
    return document.value.contains("apiVersion") || (is_values && document.value.contains("kind"));
  });
  return {has_header ? "it configures another tool" : "it has no Kubernetes object", has_header};
}

// Flux refuses undefined variables since 2.9.
void note_settings_of_deployers(const std::string& text, Repository& repository) {
  constexpr std::string_view kVersion = "# Flux Version: v2.";
  constexpr int kFirstStrictMinor = 9;
  const std::size_t at = text.find(kVersion);
  const bool is_old = at != std::string::npos && !text.contains("StrictPostBuildSubstitutions=true") &&
                      leading_number<int>(std::string_view(text).substr(at + kVersion.size())) < kFirstStrictMinor;
  repository.has_lenient_flux |= is_old || text.contains("StrictPostBuildSubstitutions=false");
  repository.has_unrestricted_argo_cd |= text.contains("buildOptions") && text.contains("LoadRestrictionsNone");
}

SurveyedFile survey_file(Repository& repository, const std::string& path) {
  if (!repository.contains(path)) return {"it is a link that leads out of the repository", false, true};
  const std::string bytes = read_user_bytes(path, {api::kMaxManifestBytes, Pipes::kRefuse}).value_or("");
  if (bytes.find("GITCRYPT") == 1) return {"it is encrypted with git-crypt", true, true};
  note_settings_of_deployers(bytes, repository);
  if (const auto text = read_user_file(path, {api::kMaxManifestBytes, Pipes::kRefuse})) return survey_text(*text, path);
  if (bytes.contains("apiVersion") || std::ranges::count(repository.named, path) > 0) return {};  // its reader fails
  return {"it is too large, or no text file", true, true};
}

bool has_manifest_extension(const std::string& path) {
  const std::string name = to_lower(path);
  return name.ends_with(".yaml") || name.ends_with(".yml") || name.ends_with(".json");
}

// Visits the entries but Git's own, in order. `visit` returns whether to enter a directory. Returns false if
// there are more than `budget`.
using EntryVisitor = std::function<bool(const std::string& path, bool is_directory)>;
bool walk_entries(const std::string& directory, std::size_t& budget, const EntryVisitor& visit) {
  std::vector<fs::directory_entry> entries;
  std::error_code error;
  for (fs::directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
    if (budget == 0) return false;
    --budget;
    const std::string name = entry->path().filename();
    if (name != ".git" && name != "node_modules") entries.push_back(*entry);
  }
  std::ranges::sort(entries);
  for (const auto& entry : entries) {
    const bool is_directory = entry.is_directory(error);
    if (!visit(entry.path(), is_directory) || !is_directory || entry.is_symlink(error)) continue;
    if (!walk_entries(entry.path(), budget, visit)) return false;
  }
  return true;
}

void index_objects(Repository& repository, const std::string& path, std::vector<api::YamlDocument> documents) {
  for (api::YamlDocument& document : documents) {
    note_document(document.value);
    const std::string kind = api::text_at(document.value, "kind");
    const std::string key = kind + "/" + api::text_at(api::member_of(document.value, "metadata"), "name");
    const bool is_source = api::text_at(document.value, "apiVersion").starts_with("source.toolkit.fluxcd.io/");
    WrittenObject object{std::move(document.value), path, std::max(document.positions["/kind"].line, 1)};
    if (is_deployer(object.value)) {
      repository.deployers.push_back(std::move(object));
    } else if (is_source || kind == "ConfigMap" || kind == "Secret") {
      repository.settings.emplace(key, std::move(object));
    }
  }
}

// As `kubectl get -o yaml` writes it.
bool is_copy_from_a_cluster(const json& document) {
  if (const json& items = api::member_of(document, "items"); items.is_array() && !items.empty())
    return std::all_of(items.begin(), items.end(), is_copy_from_a_cluster);
  const json& metadata = api::member_of(document, "metadata");
  return metadata.contains("resourceVersion") && metadata.contains("uid");
}

bool has_any_manifest(const Repository& repository, const std::string& hidden, bool is_directory) {
  constexpr std::size_t kMaxHiddenEntries = 2000;
  bool has_one = false;
  const auto look = [&](const std::string& path, bool is_folder) {
    if (has_one || repository.is_excluded(path)) return false;
    if (is_folder || !has_manifest_extension(path) || !repository.contains(path)) return is_folder;
    const std::string text = text_of_repository_file(path);
    has_one = package_at(path) || (text.contains("apiVersion") && !survey_text(text, path).documents.empty());
    return false;
  };
  std::size_t budget = kMaxHiddenEntries;
  if (look(hidden, is_directory)) walk_entries(hidden, budget, look);
  return has_one;
}

// The first file that has each object, by its kind, namespace and name. Equal settings have the same hash.
using FirstVersions = std::map<std::string, std::pair<std::string, std::size_t>>;

void note_variants(Repository& repository, const std::string& path, const json& object, FirstVersions& versions) {
  if (!object.contains("kind") || !api::member_of(object, "metadata").contains("name")) return;
  const std::size_t hash = object.contains("spec") ? fnv1a(path) : std::hash<json>()(object);
  const auto& [other, other_hash] = versions.try_emplace(deployer_name(object), path, hash).first->second;
  if (other_hash == hash || directory_above(other) == directory_above(path) || object["kind"] == "Namespace") return;
  std::string common = directory_above(path);
  while (!is_at_or_below(other, common)) common = directory_above(common);
  repository.with_variants.insert(common);
  versions[deployer_name(object)] = {path, hash};
}

// Returns whether to look below it.
bool add_entry(Repository& repository, const std::string& path, bool is_directory, FirstVersions& versions) {
  note_public(path);
  std::error_code ignored;
  const bool is_named = std::ranges::count(repository.named, path) > 0;
  const auto skip = [&](SurveyedFile file) {
    repository.has_foreign_files |= file.is_foreign;
    repository.has_scenarios |= file.is_scenario;
    repository.skipped.push_back({path, std::move(file.why_skipped), file.is_left_out});
    return false;
  };
  if (path.ends_with("/.sourceignore") && repository.contains(path))
    repository.source_ignores[directory_above(path)] = text_of_repository_file(path);
  if (repository.is_excluded(path)) return (is_directory || has_manifest_extension(path)) && skip({"it is excluded"});
  if (!is_named && fs::path(path).filename().string().starts_with('.'))
    return has_any_manifest(repository, path, is_directory) && skip({"it is hidden; to check it, name it", true, true});
  if (is_directory && fs::is_symlink(path, ignored) && !is_named) {
    const bool is_elsewhere = !repository.is_named_or_below(fs::weakly_canonical(path, ignored));
    return skip({"links to directories are not followed; to check it, name it", is_elsewhere, is_elsewhere});
  }
  if (is_directory) {
    const auto package = package_at(path);
    if (package) repository.packages.push_back(*package);
    if (!package || package->kind != PathKind::kChart) return true;
    repository.has_scenarios = repository.has_scenarios || !search_directory(path).scenarios.empty();
    return false;
  }
  const bool is_marker = std::ranges::count(repository.packages, path, &Package::marker) > 0;
  if (is_marker) note_settings_of_deployers(repository.contains(path) ? text_of_repository_file(path) : "", repository);
  if (is_marker || !has_manifest_extension(path)) return false;
  SurveyedFile file = survey_file(repository, path);
  if (!file.why_skipped.empty() && !proper_marker_name(path).empty())
    return skip({"to be rendered, it must be named " + proper_marker_name(path), false, true});
  if (!file.why_skipped.empty()) return skip(std::move(file));
  if (!file.documents.empty() && !is_named &&
      std::ranges::all_of(file.documents, is_copy_from_a_cluster, &api::YamlDocument::value))
    return skip({"it is a copy from a cluster, with a resourceVersion", false, true});
  repository.manifest_files.push_back(path);
  for (const auto& document : file.documents) note_variants(repository, path, document.value, versions);
  index_objects(repository, path, std::move(file.documents));
  return false;
}

// One line of a .gitignore, without its "!". It matches a file, or a directory above it.
bool matches_ignore_pattern(std::string_view line, const std::string& path) {
  const std::string name = line.ends_with('/') ? directory_above(path) : path;
  const std::string pattern(trim(line, "/"));
  const auto matches = [](const std::string& glob, const std::string& text) {
    return ::fnmatch(glob.c_str(), text.c_str(), FNM_LEADING_DIR | (glob.contains("**") ? 0 : FNM_PATHNAME)) == 0;
  };
  if (!line.starts_with('/') && !pattern.contains('/'))
    return std::ranges::any_of(split(name, '/'), [&](auto segment) { return matches(pattern, std::string(segment)); });
  const std::size_t any = pattern.find("**/");
  return matches(pattern, name) || (any != std::string::npos && matches(std::string(pattern).erase(any, 3), name));
}

void find_root(Repository& repository) {
  std::error_code ignored;
  const fs::path first = repository.named.front();
  const fs::path start = fs::is_directory(first, ignored) ? first : first.parent_path();
  repository.root = is_at_or_below(start, normal_path(".")) ? normal_path(".") : start.string();
  for (fs::path above = start; above.has_relative_path() && !repository.has_git; above = above.parent_path()) {
    repository.has_git = fs::exists(above / ".git", ignored);
    if (repository.has_git) repository.root = above;
  }
  repository.names.insert(repository_name_of(repository.root));
  const std::string config = text_of_repository_file(repository.root + "/.git/config");
  for (const auto line : split(config, '\n')) {
    if (trim(line).starts_with("url")) repository.names.insert(repository_name_of(std::string(trim(line))));
  }
}

}  // namespace

bool Repository::contains(const std::string& path) const {
  std::error_code error;
  const fs::path real = fs::weakly_canonical(path, error);
  if (error || path.contains('\0')) return false;
  const auto holds = [&](const std::string& top) {
    const std::string real_top = fs::weakly_canonical(top, error);
    return is_at_or_below(real, real_top) && !(real.string() + "/").substr(real_top.size()).contains("/.git/");
  };
  return holds(root) || std::ranges::any_of(named, holds);
}

bool Repository::is_named_or_below(const std::string& path) const {
  return std::ranges::any_of(named, [&path](const std::string& top) { return is_at_or_below(path, top); });
}

bool Repository::is_excluded(const std::string& path) const {
  return std::ranges::any_of(exclusions, [&path](const std::string& pattern) {
    return is_at_or_below(path, pattern) || ::fnmatch(pattern.c_str(), path.c_str(), FNM_LEADING_DIR) == 0;
  });
}

Repository repository_around(const std::vector<std::string>& paths) {
  Repository repository;
  for (const auto& path : paths) {
    const auto package = package_at(path);
    repository.named.push_back(normal_path(package ? package->path : path));
  }
  find_root(repository);
  return repository;
}

Result<Repository> survey_repository(const std::vector<std::string>& paths,
                                     const std::vector<std::string>& exclusions) {
  Repository repository = repository_around(paths);
  std::ranges::transform(exclusions, std::back_inserter(repository.exclusions), normal_path);
  FirstVersions versions;
  std::size_t budget = kMaxRepositoryEntries;
  std::set<std::string> seen;  // one named path may lie below another
  const auto add = [&](const std::string& path, bool is_directory) {
    return seen.insert(path).second && add_entry(repository, path, is_directory, versions);
  };
  for (const auto& path : repository.named) {
    std::error_code ignored;
    if (add(path, fs::is_directory(path, ignored)) && !walk_entries(path, budget, add))
      return failure(413, "", fmt::format("{}: more than {} files", shown_path(path), kMaxRepositoryEntries));
  }
  return repository;
}

void survey_surroundings(Repository& repository, bool in_any_case) {
  if (repository.is_named_or_below(repository.root)) return;
  bool is_needed = in_any_case || !repository.deployers.empty();
  std::size_t budget = kMaxRepositoryEntries;
  walk_entries(repository.root, budget, [&](const std::string& path, bool is_directory) {
    if (is_needed || repository.is_named_or_below(path) || fs::path(path).filename().string().starts_with('.'))
      return false;
    const bool is_read = !is_directory && has_manifest_extension(path) && repository.contains(path);
    const std::string text = is_read ? text_of_repository_file(path) : "";
    is_needed = text.contains("toolkit.fluxcd.io/") || text.contains("argoproj.io/");
    return is_directory;
  });
  FirstVersions versions;
  budget = is_needed ? kMaxRepositoryEntries : 0;
  walk_entries(repository.root, budget, [&](const std::string& path, bool is_directory) {
    return !repository.is_named_or_below(path) && add_entry(repository, path, is_directory, versions);
  });
}

std::vector<std::string> files_for_deployer(const Repository& repository, const std::string& directory,
                                            const std::function<bool(const std::string&)>& enters) {
  std::vector<std::string> files;
  std::size_t budget = kMaxRepositoryEntries;
  walk_entries(directory, budget, [&](const std::string& path, bool is_directory) {
    if (repository.is_excluded(path)) return false;
    if (!is_directory && (path.ends_with(".yaml") || path.ends_with(".yml") || path.ends_with(".json")))
      files.push_back(path);
    return is_directory && enters(path);
  });
  return files;
}

bool is_read_by_argo_cd(const Repository& repository, const std::string& path) {
  if (!repository.contains(path)) return true;  // the guard refuses it
  const std::string text = text_of_repository_file(path);
  if (text.contains("+argocd:skip-file-rendering")) return false;
  const SurveyedFile file = survey_text(text, path);
  return file.why_skipped.empty() || file.is_left_out || (package_at(path) && text.contains("kind:"));
}

bool is_ignored_by_flux(const Repository& repository, const std::string& path, const std::string& more_patterns) {
  constexpr std::string_view kDefaults =
      ".github/\n.circleci/\n.travis.yml\n.gitlab-ci.yml\nappveyor.yml\n.drone.yml\ncloudbuild.yaml\n"
      "codeship-services.yml\ncodeship-steps.yml\n.goreleaser.yml\n.sops.yaml\n.flux.yaml";
  bool is_ignored = false;
  const auto apply = [&](const std::string& directory, std::string_view patterns) {
    if (path == directory || !is_at_or_below(path, directory)) return;
    for (const auto written : split(patterns, '\n')) {
      const std::string_view line = trim(written);
      const bool is_exception = line.starts_with('!');
      if (line.empty() || line.starts_with('#')) continue;
      if (matches_ignore_pattern(line.substr(is_exception ? 1 : 0), path.substr(directory.size() + 1)))
        is_ignored = !is_exception;
    }
  };
  apply(repository.root, kDefaults);
  for (const auto& [directory, patterns] : repository.source_ignores) apply(directory, patterns);
  apply(repository.root, more_patterns);
  return is_ignored;
}

bool is_deployer(const json& object) {
  const std::string& version = api::text_at(object, "apiVersion");
  const std::string& kind = api::text_at(object, "kind");
  if (version.starts_with("argoproj.io/")) return kind == "Application" || kind == "ApplicationSet";
  return (version.starts_with("kustomize.toolkit.fluxcd.io/") && kind == "Kustomization") ||
         (version.starts_with("helm.toolkit.fluxcd.io/") && kind == "HelmRelease");
}

std::string normal_path(const std::string& path) {
  std::error_code ignored;
  return (fs::absolute(path.empty() ? "." : path, ignored) / "").lexically_normal().parent_path();
}

std::string shown_path(const std::string& path) {
  const std::string here = normal_path(".");
  return is_at_or_below(path, here) ? fs::path(path).lexically_relative(here).string() : path;
}

std::string directory_above(const std::string& path) {
  return fs::path(path).parent_path();
}

std::string text_of_repository_file(const std::string& path) {
  return read_user_file(path, {api::kMaxManifestBytes, Pipes::kRefuse}).value_or("");
}

bool is_at_or_below(const std::string& path, const std::string& directory) {
  return path.starts_with(directory) &&
         (path.size() == directory.size() || path[directory.size()] == '/' || directory == "/");
}

std::string repository_name_of(const std::string& url) {
  std::string name = to_lower(trim(url, "/ "));
  name.erase(0, name.find_last_of("/:") + 1);
  return name.ends_with(".git") ? name.substr(0, name.size() - 4) : name;
}

std::size_t shared_segments(const std::string& path, const std::string& other) {
  const auto segments = split(other, '/');
  return static_cast<std::size_t>(std::ranges::count_if(
      split(path, '/'), [&segments](std::string_view name) { return std::ranges::count(segments, name) > 0; }));
}

}  // namespace kubeloop::simulator
