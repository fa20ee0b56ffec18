// The step `kubectl` for those who make, rewrite or confine one, and the files that its command names
// (kubectl_files.cpp). The files are read when the step is parsed, so the run itself opens none on the host. The
// toolbox has the simulated kubectl; a build without it rejects the step when it is parsed.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "libs/base/env.hpp"
#include "libs/base/result.hpp"
#include "scenario-runner/language/scenario.hpp"

namespace kubeloop::simulator {

class Source;
struct KubectlOutcome;
struct KubectlSession;

// For one step: files and directories that are looked at, and the bytes of those that are read.
inline constexpr std::size_t kMaxKubectlEntries = 10'000;
inline constexpr std::size_t kMaxKubectlFileBytes = 16U << 20U;

// A file or a directory that a command line names.
struct KubectlPath {
  enum class Use {
    kManifests,      // a directory stands for its *.yaml, *.yml and *.json files
    kManifestTree,   // the same, with its subdirectories
    kData,           // a directory stands for all its files; their bytes are not decoded
    kKustomization,  // a directory, with all that its kustomization names
  };
  std::string name;
  Use use = Use::kData;
};

// Those that the value of a step names, as it is written, without "-" and URLs. None if it is malformed, brings its own
// files, or cannot run. Pure.
std::vector<KubectlPath> paths_of_written_kubectl(const nlohmann::json& value);

// Reads them beside the scenario, for KubectlStep::files; a directory is an entry that ends with "/". Errors: those of
// read_referenced_file, and 413 beyond the limits.
Result<std::map<std::string, std::string>> read_kubectl_files(const std::string& scenario_path,
                                                              const std::vector<KubectlPath>& paths);

// The first file or directory that read_kubectl_files() would read, also below a directory or through a kustomization,
// but that `may_read` rejects. It reads none that is rejected.
std::optional<std::string> first_forbidden_kubectl_path(const std::string& scenario_path,
                                                        const std::vector<KubectlPath>& paths,
                                                        std::function<bool(const std::string&)> may_read);

// The value of the step `written`, changed so that it brings its files and can be moved to another directory. A file
// that is not UTF-8 cannot be written in a scenario, so then nothing is changed.
nlohmann::json with_own_files(const nlohmann::json& written, const KubectlStep& step);

// For a command that the user has typed: the step, and in `written` its value for a scenario file. Paths are relative
// to the current directory, and "-f -" reads the standard input. 400 for a command that cannot run.
Result<Step> kubectl_step_of(const std::vector<std::string>& command, nlohmann::json& written);

// What the toolbox does for parse_kubectl(), paths_of_written_kubectl(), kubectl_step_of() and KubectlRunner::run().
// All members are null in a build without it.
struct KubectlSteps {
  Step (*parse)(Source& source, const nlohmann::json& value, const std::string& pointer) = nullptr;
  std::vector<KubectlPath> (*paths_of)(const nlohmann::json& value) = nullptr;
  Result<Step> (*step_of)(const std::vector<std::string>& command, nlohmann::json& written) = nullptr;
  awaitable<KubectlOutcome> (*run)(KubectlSession& session, const KubectlStep& step) = nullptr;
};
KubectlSteps& kubectl_steps();

}  // namespace kubeloop::simulator
