// Looks for programs, servers and paths in the document itself, because its parser would already read those paths.
#include "scenario-runner/language/host_access.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/document_parts.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/kubectl_step.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/workload.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr const char* kHostAccessRemedy = "you have not named this file; if you trust it, add --allow-host-access";

class HostAccessSearch {
 public:
  HostAccessSearch(const Source& source, const PathRule& is_inside) : source_(source), is_inside_(is_inside) {}

  void add_program(const std::string& pointer) { found.push_back({HostAccess::Kind::kProgram, pointer}); }

  // `names` is one path or a list of them. Returns whether all may be read.
  bool add_paths(const std::string& pointer, const json& names) {
    const std::size_t before = found.size();
    for (const json& name : names) {
      if (name.is_string() && !is_inside_(name.get<std::string>()))
        found.push_back({HostAccess::Kind::kOutsidePath, pointer, name.get<std::string>()});
    }
    return found.size() == before;
  }

  // `value` is that of a step, or a part of it that may stand for manifests.
  void add_files(const std::string& pointer, const json& value) {
    add_paths(pointer + "/file", api::member_of(value, "file"));
    for (std::size_t i = 0; value.is_array() && i < value.size(); ++i)
      add_files(fmt::format("{}/{}", pointer, i), value[i]);
    for (const char* key : {"inline", "items"}) {
      if (value.contains(key)) add_files(pointer + "/" + key, value[key]);
    }
  }

  void add_kubectl(const ListedStep& step) {
    const auto path = first_forbidden_kubectl_path(source_.path, paths_of_written_kubectl(*step.value), is_inside_);
    if (path) found.push_back({HostAccess::Kind::kOutsidePath, step.pointer, *path});
  }

  void add_cluster(const std::string& pointer, const json& cluster) {
    add_paths(pointer + "/state", api::member_of(cluster, "state"));
    const json& scheduler = api::member_of(api::member_of(cluster, "components"), "scheduler");
    if (scheduler.contains("command")) add_program(pointer + "/components/scheduler/command");
    add_scheduler_config(pointer + "/components/scheduler/config", api::member_of(scheduler, "config"));
  }

  std::vector<HostAccess> found;

 private:
  void add_scheduler_config(const std::string& pointer, const json& config) {
    const auto has_extenders = [](const json& value) { return !api::member_of(value, "extenders").empty(); };
    bool calls_server = has_extenders(config);
    if (config.is_string() && add_paths(pointer, config)) {
      const std::string text = read_referenced_file(path_beside(source_.path, config.get<std::string>())).value_or("");
      const auto documents = api::parse_yaml(text, "");
      calls_server = documents ? std::ranges::any_of(*documents, has_extenders, &api::YamlDocument::value)
                               : text.contains("extenders");
    }
    if (calls_server) found.push_back({HostAccess::Kind::kServer, pointer + "/extenders"});
  }

  const Source& source_;
  const PathRule& is_inside_;
};

fs::path real_path(const fs::path& path) {
  std::error_code ignored;
  return fs::weakly_canonical(fs::absolute(path, ignored), ignored);
}

fs::path repository_root(const std::string& directory) {
  return git_root_of(directory).value_or(real_path(directory));
}

bool lies_in_repository(const fs::path& path, const fs::path& root) {
  if (path.native().contains('\0')) return false;
  const fs::path relative = real_path(path).lexically_relative(root);
  const auto leaves = [](const fs::path& part) { return part == ".." || part == ".git"; };
  return !relative.empty() && std::none_of(relative.begin(), relative.end(), leaves);
}

// Hidden files and links to directories are left out, as by the reader of manifests.
std::optional<std::string> outward_manifest_link_below(const fs::path& directory, const fs::path& root) {
  std::error_code error;
  std::error_code ignored;
  std::size_t entries = 0;
  for (fs::recursive_directory_iterator entry(directory, error), end; !error && entry != end; entry.increment(error)) {
    if (++entries > kMaxManifestEntries) break;  // the reader of manifests refuses such a directory
    const std::string name = to_lower(entry->path().filename().string());
    const bool is_manifest = name.ends_with(".yaml") || name.ends_with(".yml") || name.ends_with(".json");
    if (name.starts_with('.')) {
      entry.disable_recursion_pending();
    } else if (is_manifest && entry->is_symlink(ignored) && !lies_in_repository(entry->path(), root)) {
      return entry->path();
    }
  }
  return std::nullopt;
}

// A directory stands for the manifests below it, and each of them may be a link.
PathRule inside_repository(const InputFile& file) {
  return [from = file.path(), root = repository_root(file.directory())](const std::string& name) {
    const std::string path = path_beside(from, name);
    const bool is_standard_input = path == "-";
    return !is_standard_input && lies_in_repository(path, root) && !outward_manifest_link_below(path, root);
  };
}

std::string deed_of(const HostAccess& access) {
  if (access.kind == HostAccess::Kind::kProgram) return "starts a program on this machine";
  if (access.kind == HostAccess::Kind::kServer) return "calls a server";
  return fmt::format("leads out of the repository: {}", access.path);
}

}  // namespace

std::vector<HostAccess> host_access_of_scenario(const Source& source, const PathRule& is_inside) {
  HostAccessSearch search(source, is_inside);
  const json& spec = api::member_of(source.document.value, "spec");
  search.add_cluster("/spec/cluster", api::member_of(spec, "cluster"));
  if (!api::member_of(spec, "programs").empty()) search.add_program("/spec/programs");
  for (const auto& step : list_steps(source)) {
    search.add_files(step.pointer, *step.value);
    if (step.name == "exec" || step.name == "program") search.add_program(step.pointer);
    if (step.name == "kubectl") search.add_kubectl(step);
  }
  return std::move(search.found);
}

bool admit_document(const InputFile& file, Source& source) {
  if (file.may_reach_host()) return true;
  const json& document = source.document.value;
  if (is_workload_file(document)) {
    source.fail("KL404", "", "workloads may name any file on this machine", kHostAccessRemedy);
    return false;
  }
  const PathRule is_inside = inside_repository(file);
  HostAccessSearch search(source, is_inside);
  search.found = host_access_of_scenario(source, is_inside);
  search.add_cluster("", document);
  search.add_cluster("/cluster", api::member_of(document, "cluster"));
  search.add_paths("/manifests", api::member_of(document, "manifests"));
  for (const auto& access : search.found)
    source.fail("KL404", access.pointer, field_of_pointer(access.pointer) + " " + deed_of(access), kHostAccessRemedy);
  return search.found.empty();
}

std::optional<std::string> git_root_of(const std::string& path) {
  std::error_code ignored;
  for (fs::path above = real_path(path); above.has_relative_path(); above = above.parent_path()) {
    if (fs::exists(above / ".git", ignored)) return above;
  }
  return std::nullopt;
}

bool stays_in_repository(const std::string& path, const std::string& directory) {
  return lies_in_repository(path, repository_root(directory));
}

std::optional<std::string> outward_manifest_link(const std::string& directory) {
  return outward_manifest_link_below(directory, repository_root(directory));
}

std::optional<std::string> outward_chart_link(const std::string& directory) {
  const fs::path root = repository_root(directory);
  std::set<fs::path> followed = {real_path(directory)};
  std::error_code error;
  std::error_code ignored;
  const auto options = fs::directory_options::follow_directory_symlink | fs::directory_options::skip_permission_denied;
  for (fs::recursive_directory_iterator entry(directory, options, error), end; !error && entry != end;
       entry.increment(error)) {
    if (!entry->is_symlink(ignored)) continue;
    if (!lies_in_repository(entry->path(), root)) return entry->path();
    if (!followed.insert(real_path(entry->path())).second) entry.disable_recursion_pending();
  }
  return std::nullopt;
}

Status host_access_refusal(const std::string& deed) {
  return failure(403, "Forbidden", deed + ": " + kHostAccessRemedy).error();
}

}  // namespace kubeloop::simulator
