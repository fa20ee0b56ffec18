// Walks the directories, and notes what each entry is.
#include "features/manifests/find/repository.hpp"

#include <fmt/format.h>
#include <fnmatch.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <functional>
#include <iterator>
#include <utility>

#include "clusters/flow/confidential_inputs.hpp"
#include "features/manifests/find/deployers.hpp"
#include "features/manifests/find/file_survey.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/base/noted_texts.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/os/archive/gzip.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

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
  const bool is_yaml = has_manifest_extension(path);
  if (std::error_code ignored; (is_yaml || fs::is_symlink(path, ignored)) && !repository.contains(path))
    return {"it is a link that leads out of the repository", false, is_yaml};
  if (!is_yaml) return survey_other_file(path);
  const std::string bytes = read_user_bytes(path, {api::kMaxManifestBytes, Pipes::kRefuse}).value_or("");
  if (bytes.find("GITCRYPT") == 1) return {"it is encrypted with git-crypt", true, true};
  note_settings_of_deployers(bytes, repository);
  if (const auto text = read_user_file(path, {api::kMaxManifestBytes, Pipes::kRefuse})) return survey_text(*text, path);
  if (bytes.contains("apiVersion") || std::ranges::count(repository.named, path) > 0) return {};  // its reader fails
  return {"it is too large, or no text file", true, true};
}

// Visits the entries but Git's own and npm's, in order. `visit` returns whether to enter a directory. Returns false if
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

bool may_have_manifest(const Repository& repository, const std::string& hidden, bool is_directory) {
  bool has_one = false;
  const auto look = [&](const std::string& path, bool is_folder) {
    if (has_one || repository.is_excluded(path)) return false;
    if (is_folder || !repository.contains(path)) return is_folder;
    const bool is_yaml = has_manifest_extension(path);
    const std::string text = is_yaml ? text_of_repository_file(path) : "";
    const std::string name = to_lower(path.substr(directory_above(hidden).size()));
    const auto is_in_name = [&name](std::string_view word) { return name.contains(word); };
    const bool is_suspect =
        text.contains("apiVersion") || std::ranges::any_of(split("values helmfile kustomi", ' '), is_in_name);
    if (is_yaml && !is_suspect && !package_at(path)) return false;
    const SurveyedFile file = is_yaml ? survey_text(text, path) : survey_other_file(path);
    has_one = file.why_skipped.empty() || file.is_left_out || (is_yaml && package_at(path)) ||
              (name.contains("values") && !file.keys.empty());
    return false;
  };
  std::size_t budget = kMaxRepositoryEntries;
  const bool is_whole = !look(hidden, is_directory) || walk_entries(hidden, budget, look);
  return has_one || !is_whole;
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

// A chart that the walk has entered.
struct SurveyedChart {
  std::string outermost;   // the chart of which it is a subchart, or itself
  std::string file_reads;  // the text of those templates that use .Files
};

struct SurveyState {
  FirstVersions versions;
  std::map<std::string, SurveyedChart> charts;  // by their directories
};

// The innermost chart that has the path; null if none has.
const std::pair<const std::string, SurveyedChart>* chart_around(const SurveyState& state, const std::string& path) {
  for (std::string above = directory_above(path); !state.charts.empty() && above.size() > 1;
       above = directory_above(above)) {
    if (const auto found = state.charts.find(above); found != state.charts.end()) return &*found;
  }
  return nullptr;
}

void add_package(Repository& repository, const Package& package, SurveyState& state) {
  const auto* outer = chart_around(state, package.path);
  const bool is_chart = package.kind == PathKind::kChart;
  const bool is_subchart = is_chart && outer != nullptr && directory_above(package.path) == outer->first + "/charts";
  if (!is_subchart) repository.packages.push_back(package);
  if (!is_chart) return;
  SurveyedChart chart{is_subchart ? outer->second.outermost : package.path, ""};
  const auto text_of = [&](const std::string& path) {
    return repository.contains(path) ? text_of_repository_file(path) : "";
  };
  std::size_t budget = kMaxRepositoryEntries;
  walk_entries(package.path + "/templates", budget, [&](const std::string& path, bool is_directory) {
    if (const std::string text = is_directory ? "" : text_of(path); text.contains(".Files")) chart.file_reads += text;
    return true;
  });
  const std::string values = package.path + "/values.yaml";
  for (std::string& key : survey_text(text_of(values), values).keys) repository.value_keys.insert(std::move(key));
  state.charts.emplace(package.path, std::move(chart));
}

// Whether Helm reads the entry when it renders the chart. `name` is relative to the chart.
bool is_read_by_helm(const SurveyedChart& chart, const std::string& name, bool is_real_directory) {
  static const auto kOwnNames = split(
      "Chart.yaml Chart.lock values.yaml values.schema.json requirements.yaml requirements.lock templates crds", ' ');
  const std::string first = name.substr(0, name.find('/'));
  if (fs::path(name).filename().string().starts_with('.')) return false;
  if (first == "charts") return !is_real_directory && std::ranges::count(name, '/') <= 1;
  return std::ranges::contains(kOwnNames, std::string_view(first)) || chart.file_reads.contains('"' + first + '"') ||
         chart.file_reads.contains('"' + first + '/');
}

bool is_packed_chart(const Repository& repository, const std::string& path) {
  constexpr std::size_t kHelmsSizeLimit = 100 << 20;
  if (!repository.contains(path)) return false;
  const std::string bytes = read_user_bytes(path, {kHelmsSizeLimit, Pipes::kRefuse}).value_or("");
  const auto tar = archive::gunzip(bytes, kHelmsSizeLimit);
  return tar && tar->contains("/Chart.yaml");
}

// Returns whether to look below it.
bool add_entry(Repository& repository, const std::string& path, bool is_directory, SurveyState& state) {
  constexpr const char* kUnused = "no application uses it";
  note_public(path);
  std::error_code ignored;
  const bool is_named = std::ranges::count(repository.named, path) > 0;
  const bool is_link = is_directory && fs::is_symlink(path, ignored);
  const auto* chart = chart_around(state, path);
  const auto note = [&](SurveyedFile file) {
    repository.has_foreign_files |= file.is_foreign;
    repository.has_scenarios |= file.is_scenario;
    repository.entries.push_back({.path = path,
                                  .reason = std::move(file.why_skipped),
                                  .is_left_out = file.is_left_out,
                                  .is_in_chart = chart != nullptr,
                                  .is_invalid = file.is_invalid,
                                  .keys = std::move(file.keys)});
    return false;
  };
  if (chart != nullptr &&
      is_read_by_helm(chart->second, path.substr(chart->first.size() + 1), is_directory && !is_link)) {
    if (is_directory && !is_link) return true;
    repository.entries.push_back({path, kUnused, true, chart->second.outermost});
    return false;
  }
  if (path.ends_with("/.sourceignore") && repository.contains(path))
    repository.source_ignores[directory_above(path)] = text_of_repository_file(path);
  if (repository.is_excluded(path))
    return note({is_directory || has_manifest_extension(path) ? kExcluded : kHasNoObject});
  if (!is_named && fs::path(path).filename().string().starts_with('.'))
    return may_have_manifest(repository, path, is_directory) ? note({"it is hidden; to check it, name it", true, true})
                                                             : note({kHasNoObject});
  if (is_link && !is_named) {
    const bool is_elsewhere = !repository.is_named_or_below(fs::weakly_canonical(path, ignored));
    return note({"links to directories are not followed; to check it, name it", is_elsewhere, is_elsewhere});
  }
  if (is_directory) {
    if (::access(path.c_str(), R_OK | X_OK) != 0) return note({"it cannot be read", true, true});
    if (const auto package = package_at(path)) add_package(repository, *package, state);
    return true;
  }
  if (std::ranges::count(repository.packages, path, &Package::marker) > 0) {
    note_settings_of_deployers(repository.contains(path) ? text_of_repository_file(path) : "", repository);
    return note({kUnused, false, true});
  }
  if (path.ends_with(".tgz") && is_packed_chart(repository, path))
    return note({"it is a packed chart; to check it, name it", false, true});
  SurveyedFile file = survey_file(repository, path);
  if (!file.why_skipped.empty() && has_manifest_extension(path) && !proper_marker_name(path).empty())
    return note({"to be rendered, it must be named " + proper_marker_name(path), false, true});
  if (!file.why_skipped.empty()) return note(std::move(file));
  if (!file.documents.empty() && !is_named &&
      std::ranges::all_of(file.documents, is_copy_from_a_cluster, &api::YamlDocument::value))
    return note({"it is a copy from a cluster, with a resourceVersion", false, true});
  repository.manifest_files.push_back(path);
  for (const auto& document : file.documents) note_variants(repository, path, document.value, state.versions);
  index_objects(repository, path, std::move(file.documents));
  return note({kUnused, false, true});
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
  SurveyState state;
  std::size_t budget = kMaxRepositoryEntries;
  std::set<std::string> seen;  // one named path may lie below another
  const auto add = [&](const std::string& path, bool is_directory) {
    return seen.insert(path).second && add_entry(repository, path, is_directory, state);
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
  SurveyState state;
  budget = is_needed ? kMaxRepositoryEntries : 0;
  walk_entries(repository.root, budget, [&](const std::string& path, bool is_directory) {
    return !repository.is_named_or_below(path) && add_entry(repository, path, is_directory, state);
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
  return file.why_skipped.empty() || (file.is_left_out && text.contains("apiVersion")) ||
         (package_at(path) && text.contains("kind:"));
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
