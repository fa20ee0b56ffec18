// Expands Argo CD's ApplicationSet, for the generators that need no cluster: list, git, and a matrix of them.
// Declared in deployers.hpp.
#include <fmt/format.h>
#include <fnmatch.h>

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include "clusters/flow/confidential_inputs.hpp"
#include "features/manifests/find/deployers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using api::member_of;
using nlohmann::json;

constexpr std::size_t kMaxGeneratedApplications = 1000;

using SetParameters = std::map<std::string, std::string>;  // by their dotted names
using SetParameterList = std::vector<SetParameters>;

void flatten_parameters(const json& value, const std::string& name, SetParameters& parameters) {
  if (!value.is_structured()) {
    parameters[name] = value.is_string() ? value.get<std::string>() : value.dump();
    return;
  }
  for (const auto& item : value.items())
    flatten_parameters(item.value(), concatenated({name, before_any(".", name), item.key()}), parameters);
}

// In the spellings with and without goTemplate.
void add_path_parameters(const fs::path& directory, SetParameters& parameters) {
  std::string normalized = to_lower(directory.filename().string());
  std::ranges::replace(normalized, '_', '-');
  parameters.insert({{"path", directory},
                     {"path.path", directory},
                     {"path.basename", directory.filename()},
                     {"path.basenameNormalized", normalized}});
  int index = 0;
  for (const fs::path& segment : directory) {
    parameters[fmt::format("path[{}]", index)] = segment;
    parameters[fmt::format("index .path.segments {}", index++)] = segment;
  }
}

// Relative to the root, and sorted.
std::vector<std::string> paths_matching(const Repository& repository, const json& patterns, bool wants_directories) {
  std::vector<std::string> paths;
  std::error_code error;
  std::error_code ignored;
  std::size_t budget = kMaxRepositoryEntries;
  for (fs::recursive_directory_iterator entry(repository.root, error), end; !error && entry != end && --budget > 0;
       entry.increment(error)) {
    const bool is_directory = entry->is_directory(ignored);
    if (is_directory && entry->path().filename().string().starts_with('.')) entry.disable_recursion_pending();
    if (is_directory != wants_directories || !entry.recursion_pending()) continue;
    const std::string path = entry->path().string().substr(repository.root.size() + 1);
    bool is_included = false;
    bool is_excluded = false;
    for (const json& pattern : patterns) {
      if (::fnmatch(api::text_at(pattern, "path").c_str(), path.c_str(), is_directory ? FNM_PATHNAME : 0) == 0)
        (member_of(pattern, "exclude") == true ? is_excluded : is_included) = true;
    }
    if (is_included && !is_excluded && repository.contains(entry->path())) paths.push_back(path);
  }
  std::ranges::sort(paths);
  return paths;
}

SetParameterList parameters_from_git(const Repository& repository, const json& git) {
  SetParameterList all;
  for (const auto& path : paths_matching(repository, member_of(git, "directories"), true))
    add_path_parameters(path, all.emplace_back());
  for (const auto& path : paths_matching(repository, member_of(git, "files"), false)) {
    const auto text = read_user_file(repository.root + "/" + path, {.pipes = Pipes::kRefuse});
    const auto documents = api::parse_yaml(text.value_or(""), path);
    const json content = documents && !documents->empty() ? documents->front().value : json::object();
    for (const json& entry : content.is_array() ? content : json::array({content})) {
      flatten_parameters(entry, "", all.emplace_back());
      add_path_parameters(fs::path(path).parent_path(), all.back());
      all.back()["path.filename"] = fs::path(path).filename();
    }
  }
  for (SetParameters& parameters : all) flatten_parameters(member_of(git, "values"), "values", parameters);
  return all;
}

Result<SetParameterList> parameters_of_generator(const Repository& repository, const json& generator) {
  SetParameterList all;
  const bool is_plain = generator.is_object() && generator.size() == 1 && !generator.front().contains("template");
  if (is_plain && generator.contains("git")) {
    all = parameters_from_git(repository, generator["git"]);
  } else if (is_plain && generator.contains("list")) {
    for (const json& element : member_of(generator["list"], "elements"))
      flatten_parameters(element, "", all.emplace_back());
  } else if (is_plain && generator.contains("matrix")) {
    all.emplace_back();
    for (const json& factor : member_of(generator["matrix"], "generators")) {
      const auto inner = parameters_of_generator(repository, factor);
      if (!inner) return inner;
      if (all.size() * inner->size() > kMaxGeneratedApplications) return failure(413, "", "its matrix is too large");
      for (const SetParameters& left : std::exchange(all, {})) {
        for (const SetParameters& right : *inner) all.emplace_back(left).insert(right.begin(), right.end());
      }
    }
  } else {
    return failure(501, "", "only the generators list, git and matrix are simulated, without selector or template");
  }
  if (all.empty()) return failure(404, "", "its generator yields nothing in this repository");
  return all;
}

// Replaces {{name}}, or in a Go template {{ .name }}. Any other expression stays.
void fill_parameters(json& value, const SetParameters& parameters, bool is_go) {
  if (value.is_structured()) {
    for (json& inner : value) fill_parameters(inner, parameters, is_go);
  }
  if (!value.is_string()) return;
  auto& text = value.get_ref<std::string&>();
  for (auto open = text.find("{{"); open != std::string::npos; open = text.find("{{", open)) {
    const auto close = text.find("}}", open);
    if (close == std::string::npos) return;
    const std::string_view name = trim(std::string_view(text).substr(open + 2, close - open - 2));
    const bool is_valid = is_go == (name.starts_with('.') || name.starts_with("index ")) && name != ".path";
    const auto found = is_valid ? parameters.find(std::string(trim(name, "."))) : parameters.end();
    if (found != parameters.end()) text.replace(open, close + 2 - open, found->second);
    open = found == parameters.end() ? close : open + found->second.size();
  }
}

}  // namespace

Result<std::vector<json>> generate_applications(const Repository& repository, const json& set) {
  const json& spec = member_of(set, "spec");
  if (spec.contains("templatePatch") || member_of(member_of(spec, "strategy"), "type") == "RollingSync")
    return failure(501, "", "templatePatch and RollingSync are not simulated");
  std::set<std::string> names;
  std::vector<json> applications;
  for (const json& generator : member_of(spec, "generators")) {
    const auto all = parameters_of_generator(repository, generator);
    if (!all) return failure(all.error());
    for (const SetParameters& parameters : *all) {
      json application = {{"apiVersion", "argoproj.io/v1alpha1"},
                          {"kind", "Application"},
                          {"metadata", member_of(member_of(spec, "template"), "metadata")},
                          {"spec", member_of(member_of(spec, "template"), "spec")}};
      for (const auto& [name, value] : parameters) note_value(value);
      fill_parameters(application, parameters, member_of(spec, "goTemplate") == true);
      note_document(application);
      const json used = {member_of(application["metadata"], "name"), member_of(application["spec"], "destination"),
                         member_of(application["spec"], "source"), member_of(application["spec"], "sources")};
      if (used.dump(-1, ' ', false, json::error_handler_t::replace).contains("{{"))
        return failure(501, "", "its template has an expression that is not simulated, or does not fit goTemplate");
      if (!names.insert(deployer_name(application)).second)
        return failure(422, "", "it generates two of the " + deployer_name(application));
      if (applications.size() == kMaxGeneratedApplications) return failure(413, "", "it has too many Applications");
      applications.push_back(std::move(application));
    }
  }
  return applications;
}

}  // namespace kubeloop::simulator
