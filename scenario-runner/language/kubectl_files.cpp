// Finds and reads the files that a kubectl command line names. Declared in kubectl_step.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <filesystem>

#include "libs/api/codec/yaml_reader.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/kubectl_step.hpp"

namespace kubeloop::simulator {
namespace {

namespace fs = std::filesystem;

class KubectlFileReader {
 public:
  explicit KubectlFileReader(std::string scenario_path) : scenario_path_(std::move(scenario_path)) {}

  Result<void> add(const fs::path& name, KubectlPath::Use use) {
    if (!is_directory(name)) return add_file(name, use == KubectlPath::Use::kData);
    if (auto allowed = check_allowed(name); !allowed) return allowed;
    std::string key = name.lexically_normal().string();
    if (!key.ends_with('/')) key += '/';
    const bool is_new = files.emplace(std::move(key), "").second;
    if (use != KubectlPath::Use::kKustomization) return add_entries(name, use);
    return is_new ? add_kustomization(name) : Result<void>();
  }

  std::function<bool(const std::string&)> may_read;  // null: everything
  std::optional<std::string> forbidden;              // the path at which `may_read` has stopped it
  std::map<std::string, std::string> files;

 private:
  Result<void> check_allowed(const fs::path& name) {
    if (!may_read || may_read(name.string())) return {};
    forbidden = name.string();
    return failure(403, "Forbidden", host_path(name) + ": it may not be read");
  }

  [[nodiscard]] std::string host_path(const fs::path& name) const { return path_beside(scenario_path_, name.string()); }

  [[nodiscard]] bool is_directory(const fs::path& name) const {
    std::error_code ignored;
    return fs::is_directory(host_path(name), ignored);
  }

  [[nodiscard]] bool is_file(const fs::path& name) const {
    std::error_code ignored;
    return fs::is_regular_file(host_path(name), ignored);
  }

  Result<void> count(const fs::path& name, std::size_t bytes) {
    bytes_ += bytes;
    if (++entries_ <= kMaxKubectlEntries && bytes_ <= kMaxKubectlFileBytes) return {};
    return failure(413, "RequestEntityTooLarge",
                   fmt::format("{}: a kubectl step reads at most {} files, with {} MiB in all", host_path(name),
                               kMaxKubectlEntries, kMaxKubectlFileBytes >> 20U));
  }

  Result<void> add_file(const fs::path& name, bool is_data) {
    if (auto allowed = check_allowed(name); !allowed) return allowed;
    const std::string path = host_path(name);
    auto text = is_data ? read_user_bytes(path, {.pipes = Pipes::kRefuse}) : read_referenced_file(path);
    if (!text) return failure(text.error());
    const std::size_t bytes = text->size();
    files[name.lexically_normal().string()] = std::move(*text);
    return count(name, bytes);
  }

  Result<void> add_entries(const fs::path& directory, KubectlPath::Use use) {
    std::error_code error;
    for (fs::directory_iterator entry(host_path(directory), error); !error && entry != fs::directory_iterator();
         entry.increment(error)) {
      const fs::path name = directory / entry->path().filename();
      const fs::path type = name.extension();
      const bool is_manifest = type == ".yaml" || type == ".yml" || type == ".json";
      const bool is_wanted_file = is_manifest || use == KubectlPath::Use::kData;
      std::error_code ignored;
      const bool is_wanted = is_directory(name) ? use == KubectlPath::Use::kManifestTree && !entry->is_symlink(ignored)
                                                : is_wanted_file && is_file(name);
      auto added = is_wanted ? add(name, use) : count(name, 0);
      if (!added) return added;
    }
    if (error) return failure(404, "NotFound", host_path(directory) + ": " + error.message());
    return {};
  }

  Result<void> add_kustomization(const fs::path& directory) {
    for (const char* file : {"kustomization.yaml", "kustomization.yml", "Kustomization"}) {
      const fs::path name = (directory / file).lexically_normal();
      if (!is_file(name)) continue;
      if (auto added = add_file(name, false); !added) return added;
      // Kustomize reports a syntax error itself.
      for (const auto& document : api::read_documents(files[name.string()], api::YamlDialect::kGo).documents) {
        if (auto added = add_named_by(directory, document.value); !added) return added;
      }
    }
    return {};
  }

  // Many fields of a kustomization name files, so each string that is the path of one counts, also after "KEY=".
  Result<void> add_named_by(const fs::path& directory, const nlohmann::json& value) {
    if (value.is_structured()) {
      for (const auto& inner : value) {
        if (auto added = add_named_by(directory, inner); !added) return added;
      }
    }
    if (!value.is_string()) return {};
    const auto& text = value.get_ref<const std::string&>();
    const fs::path path = text.substr(text.find('=') + 1);
    const fs::path name = (directory / path).lexically_normal();
    if (path.empty() || path.is_absolute()) return {};
    if (is_file(name)) return add_file(name, true);
    return is_directory(name) ? add(name, KubectlPath::Use::kKustomization) : Result<void>();
  }

  std::string scenario_path_;
  std::size_t entries_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace

Result<std::map<std::string, std::string>> read_kubectl_files(const std::string& scenario_path,
                                                              const std::vector<KubectlPath>& paths) {
  KubectlFileReader reader(scenario_path);
  for (const auto& [name, use] : paths) {
    if (auto added = reader.add(name, use); !added) return failure(added.error());
  }
  return std::move(reader.files);
}

std::optional<std::string> first_forbidden_kubectl_path(const std::string& scenario_path,
                                                        const std::vector<KubectlPath>& paths,
                                                        std::function<bool(const std::string&)> may_read) {
  KubectlFileReader reader(scenario_path);
  reader.may_read = std::move(may_read);
  for (const auto& [name, use] : paths) {
    // The parser stops at any other error too, and reports it.
    if (!reader.add(name, use)) break;
  }
  return reader.forbidden;
}

}  // namespace kubeloop::simulator
