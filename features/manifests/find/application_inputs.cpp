// Walks the keys of kustomizations that name files, and the files of charts.
#include "features/manifests/find/application_inputs.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <tuple>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml_reader.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/os/archive/gzip.hpp"
#include "libs/os/archive/tar_format.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;
using nlohmann::json;

constexpr const char* kTrustRemedy = "if you trust it, add --allow-host-access";

// In lower case, because Kustomize ignores the case of keys. The built-in plugins use the same keys.
constexpr auto kKustomizePathKeys = std::to_array<std::string_view>(
    {"resources", "bases", "components", "crds", "configurations", "patches", "patchesstrategicmerge", "path", "paths",
     "files", "envs", "env", "targetfilepath", "valuesfile", "additionalvaluesfiles", "charthome", "confighome"});
constexpr auto kKustomizePluginKeys = std::to_array<std::string_view>({"generators", "transformers", "validators"});
// Below these, `path` names a field, or the keys are the user's own.
constexpr auto kKustomizeDataKeys =
    std::to_array<std::string_view>({"metadata", "labels", "commonlabels", "commonannotations", "annotations",
                                     "options", "generatoroptions", "target", "valuesinline", "fieldspecs", "fields"});

api::YamlReading read_settings_file(const std::string& path) {
  return api::read_documents(read_user_file(path, {.pipes = Pipes::kRefuse}).value_or(""), api::YamlDialect::kGo);
}

json first_settings_of(const std::string& path) {
  const api::YamlReading reading = read_settings_file(path);
  return reading.documents.empty() ? json() : reading.documents.front().value;
}

bool looks_remote(const std::string& name) {
  const std::string lower = to_lower(name);
  const std::string first = lower.substr(0, lower.find('/'));
  return first.contains(':') || first.contains('@') || first == "github.com";
}

// Helm has these built in, and fetches any other.
bool is_known_metaschema(std::string_view url) {
  constexpr auto kDrafts =
      std::to_array<std::string_view>({"", "draft-04/", "draft-06/", "draft-07/", "draft/2019-09/", "draft/2020-12/"});
  if (url.ends_with('#')) url.remove_suffix(1);
  return std::ranges::any_of(kDrafts, [url](std::string_view draft) {
    return url == fmt::format("http://json-schema.org/{}schema", draft) ||
           url == fmt::format("https://json-schema.org/{}schema", draft);
  });
}

// Whether Helm's validator would open a URL or a file for this member of a schema.
bool is_outward_keyword(const std::string& key, const std::string& text) {
  if (key == "$schema") return !is_known_metaschema(text);
  // Below an identifier with a fragment, Helm 3 does not find even a reference that begins with "#".
  if (key == "$id" || key == "id") return !text.starts_with('#') && !text.ends_with('#') && text.contains('#');
  return key.starts_with('$') && to_lower(key).ends_with("ref") && !text.starts_with('#');
}

// A reference can lead to any place in a schema, so all members count. So does a text that only Helm can parse.
bool is_outward_schema(const std::string& text) {
  bool is_outward = false;
  std::string key;
  const json::parser_callback_t look = [&](int /*depth*/, json::parse_event_t event, const json& value) {
    if (event == json::parse_event_t::value && value.is_string())
      is_outward = is_outward || is_outward_keyword(key, value.get_ref<const std::string&>());
    key = event == json::parse_event_t::key ? value.get<std::string>() : "";
    return true;
  };
  try {
    std::ignore = json::parse(text, look);
  } catch (const json::parse_error&) {
    return is_outward || !check_utf8(text, "") || text.contains("\\u");  // Helm reports any other syntax error
  } catch (const json::out_of_range&) {
    return true;
  }
  return is_outward;
}

bool may_hold_schema(const std::string& path) {
  return !path.ends_with(".prov") && (path.contains("values.schema.json") || path.contains(".tgz"));
}

// `bytes` is a schema, or a packed chart, which may have others in it. An archive that cannot be read counts too.
bool has_outward_schema(const std::string& bytes, std::size_t& unpacked_budget) {
  if (!bytes.starts_with("\x1f\x8b")) return is_outward_schema(bytes);
  constexpr std::size_t kCostOfArchive = 64 << 10;  // bounds their depth
  if (unpacked_budget < kCostOfArchive) return true;
  const auto tar = archive::gunzip(bytes, unpacked_budget - kCostOfArchive);
  if (!tar) return true;
  unpacked_budget -= tar->size() + kCostOfArchive;
  const auto entries = archive::read_tar_entries(*tar, kMaxRepositoryEntries);
  return !entries || std::ranges::any_of(*entries, [&unpacked_budget](const archive::ArchiveEntry& entry) {
    if (!may_hold_schema(entry.path)) return false;
    return entry.kind == archive::ArchiveEntry::Kind::kSpecial || has_outward_schema(entry.bytes, unpacked_budget);
  });
}

bool is_file_with_outward_schema(const std::string& path) {
  if (std::error_code ignored; !may_hold_schema(fs::path(path).filename()) || !fs::is_regular_file(path, ignored))
    return false;
  constexpr std::size_t kHelmsSizeLimit = 100 << 20;
  std::size_t unpacked_budget = kHelmsSizeLimit;
  const auto bytes = read_user_bytes(path, {kHelmsSizeLimit, Pipes::kRefuse});
  return !bytes || has_outward_schema(*bytes, unpacked_budget);
}

class InputSearch {
 public:
  InputSearch(const Repository& repository, const RenderingPermissions& permissions, Application& application)
      : repository_(repository), permissions_(permissions), application_(application) {}

  void add_source(ApplicationSource& source) {
    file_ = application_.deployer ? application_.deployer->file : source.path;
    for (const auto& path : source.values_files) {
      if (path.find_first_of(",\"") != std::string::npos)
        block({"Helm would split the name of the values file " + shown_path(path), "rename it"});
      add_path(path);
    }
    add_keys(source.overlay, source.path, "");
    for (const auto& path : source.resources) add_path(path);
    if (source.kind == PathKind::kKustomization) add_path(source.path);
    if (source.kind == PathKind::kChart && admit(source.path)) add_chart(source.path, source);
  }

 private:
  void block(Obstacle obstacle) {
    if (!application_.obstacle) application_.obstacle = std::move(obstacle);
  }

  void distrust(const std::string& deed) {
    if (!permissions_.allows_host_access) block({shown_path(file_) + " " + deed, kTrustRemedy});
  }

  // Returns whether it is new, and may be read.
  bool admit(const std::string& path) {
    if (permissions_.allows_host_access || repository_.contains(path)) return application_.inputs.insert(path).second;
    distrust("leads out of the repository: " + shown_path(path));
    return false;
  }

  void add_path(const std::string& path) {
    std::error_code ignored;
    if (!admit(path)) return;
    if (application_.is_deployed_by("Kustomization") && fs::is_regular_file(path, ignored) &&
        is_ignored_by_flux(repository_, path))
      block({"Flux does not get " + shown_path(path), "take it out of .sourceignore, or rename it", true});
    if (!fs::is_directory(path, ignored)) return;
    for (const char* name : {"kustomization.yaml", "kustomization.yml", "Kustomization"}) {
      const std::string marker = path + "/" + name;
      // Kustomize resolves links before it looks at "..".
      if (fs::exists(marker, ignored) && admit(marker)) add_settings(marker, fs::weakly_canonical(path, ignored));
    }
  }

  void add_settings(const std::string& file, const std::string& directory) {
    const std::string outer = std::exchange(file_, file);
    add_reading(read_settings_file(file), directory);
    file_ = outer;
  }

  void add_reading(const api::YamlReading& reading, const std::string& directory) {
    if (reading.error) block({reading.error->text(shown_path(file_)), "", true});
    for (const auto& document : reading.documents) {
      const std::string& version = api::text_at(document.value, "apiVersion");
      const std::string& kind = api::text_at(document.value, "kind");
      if (kind == "HelmChartInflationGenerator") need_helm();
      if (plugin_depth_ > 0 && version != "builtin" && !kind.empty() && !permissions_.allows_host_access)
        block({fmt::format("{} needs the Kustomize plugin {}", shown_path(file_), kind),
               "add --allow-host-access, and the plugin's options with --kustomize-option"});
      add_keys(document.value, directory, "");
    }
  }

  void need_helm() {
    if (!permissions_.enables_helm)
      block({shown_path(file_) + " has helmCharts, which Kustomize would download",
             "to allow that, add --kustomize-option=--enable-helm"});
  }

  void add_keys(const json& value, const std::string& directory, const std::string& key) {
    if (value.is_string()) return add_name(value.get<std::string>(), directory, key);
    if (!value.is_structured()) return;
    for (const auto& item : value.items()) {
      const std::string inner = value.is_object() ? to_lower(item.key()) : key;
      if (value.is_object() && inner.starts_with("helmchart") && !item.value().empty()) {
        need_helm();
        for (const json& chart : item.value())
          application_.inputs.insert(normal_path(directory + "/charts/" + api::text_at(chart, "name")));
      }
      if (std::ranges::count(kKustomizeDataKeys, inner) == 0) add_keys(item.value(), directory, inner);
    }
  }

  void add_name(std::string name, const std::string& directory, const std::string& key) {
    const bool is_plugin = std::ranges::count(kKustomizePluginKeys, key) > 0;
    if (!is_plugin && std::ranges::count(kKustomizePathKeys, key) == 0) return;
    if (key == "files") name.erase(0, name.find('=') + 1);
    const bool is_inline = name.contains('\n') || name.starts_with('{');
    if (!is_inline && looks_remote(name)) {
      if (!permissions_.allows_host_access)
        block({fmt::format("{} needs {}", shown_path(file_), name), "to download it, add --allow-host-access"});
      return;
    }
    const std::string path = normal_path(fs::path(directory) / name);
    std::error_code ignored;
    if (application_.is_deployed_by("Application") && !repository_.has_unrestricted_argo_cd &&
        !permissions_.lifts_load_restrictions && repository_.contains(path) && !is_at_or_below(path, directory) &&
        fs::is_regular_file(path, ignored))
      block({fmt::format("{} names {}, but Argo CD reads no file outside its directory", shown_path(file_), name),
             "if your Argo CD is set up for that, add --kustomize-option=--load-restrictor=LoadRestrictionsNone",
             true});
    if (!is_plugin) return add_path(path);
    ++plugin_depth_;
    if (is_inline) {
      add_reading(api::read_documents(name, api::YamlDialect::kGo), directory);
    } else if (fs::is_directory(path, ignored)) {
      distrust("has plugins that another kustomization configures");
      application_.inputs.insert(path);
    } else if (admit(path) || repository_.contains(path)) {
      if (plugins_.emplace(path, directory).second) add_settings(path, directory);
    }
    --plugin_depth_;
  }

  // `chart` is that of the source, or one of its dependencies.
  void add_chart(const std::string& chart, ApplicationSource& source) {
    bool refers_outward = is_file_with_outward_schema(chart);
    std::error_code error;
    std::error_code ignored;
    const auto options = fs::directory_options::follow_directory_symlink;
    std::size_t budget = kMaxRepositoryEntries;
    for (fs::recursive_directory_iterator entry(chart, options, error), end; !error && entry != end;
         entry.increment(error)) {
      const std::string path = entry->path();
      if (--budget == 0) return block({shown_path(chart) + " has too many files, or a cycle of links"});
      if (entry->is_symlink(ignored) && !repository_.contains(path)) {
        const std::string deed = " has a link that leads out of the repository: " + shown_path(path);
        if (!permissions_.follows_outward_links) block({shown_path(file_) + deed, kTrustRemedy});
        entry.disable_recursion_pending();
      } else {
        refers_outward = refers_outward || is_file_with_outward_schema(path);
      }
    }
    if (refers_outward && !permissions_.allows_host_access && !std::exchange(source.skips_schema, true))
      source.helm_options.emplace_back("--skip-schema-validation");
    for (const auto& [name, path, is_present] : dependencies_of_chart(chart)) {
      if (is_present && !path.empty()) application_.inputs.insert(path);
      if (is_present) continue;
      if (path.empty() || !is_chart(path))
        return block({"its dependency " + name + " is not in charts/", "helm dependency update " + shown_path(chart)});
      if (admit(path)) add_chart(path, source);
    }
  }

  const Repository& repository_;
  const RenderingPermissions& permissions_;
  Application& application_;
  std::string file_;  // that is being read
  int plugin_depth_ = 0;
  std::set<std::pair<std::string, std::string>> plugins_;  // with the directory from which they name files
};

}  // namespace

void inspect_inputs(const Repository& repository, const RenderingPermissions& permissions, Application& application) {
  InputSearch search(repository, permissions, application);
  for (ApplicationSource& source : application.sources) search.add_source(source);
}

std::vector<ChartDependency> dependencies_of_chart(const std::string& chart) {
  std::set<std::string> present;
  std::error_code error;
  for (fs::directory_iterator entry(chart + "/charts", error), end; !error && entry != end; entry.increment(error)) {
    present.insert(entry->path().filename());
    present.insert(api::text_at(first_settings_of(entry->path() / "Chart.yaml"), "name"));
  }
  std::vector<ChartDependency> all;
  for (const char* file : {"/Chart.yaml", "/requirements.yaml"}) {
    const json settings = first_settings_of(chart + file);
    for (const json& dependency : api::member_of(settings, "dependencies")) {
      const std::string& name = api::text_at(dependency, "name");
      const std::string& url = api::text_at(dependency, "repository");
      const auto is_it = [&name](const std::string& entry) {
        return entry == name || (entry.starts_with(name + "-") && entry.ends_with(".tgz"));
      };
      all.push_back({name, url.starts_with("file://") ? normal_path(fs::path(chart) / url.substr(7)) : "",
                     std::ranges::any_of(present, is_it)});
    }
  }
  return all;
}

bool is_installable(const Package& package) {
  const json marker = first_settings_of(package.marker);
  return api::text_at(marker, "type") != "library" && api::text_at(marker, "kind") != "Component";
}

}  // namespace kubeloop::simulator
