// Builds the command line that repeats a run (declared in run.hpp).
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/run/run.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace kubeloop::cli {
namespace {

std::string fault_options(const RunCommand& command) {
  if (command.fault_areas.empty()) return command.draws_faults ? " --faults" : "";
  std::string areas;
  for (const auto& area : command.fault_areas) areas += (areas.empty() ? "" : ",") + area;
  return " --fault-areas " + areas;
}

std::string manifest_words(const RunCommand& command) {
  const ManifestOptions& options = command.manifests;
  std::string text;
  for (const auto& file : command.files) text += " " + shell_word(file);
  for (const auto& file : options.next) text += " --then " + shell_word(file);
  for (const auto& file : options.values) text += " -f " + shell_word(file);
  for (const auto& setting : command.settings)  // also a value that is too short for the mask
    text += " --set " + shell_word(setting.substr(0, setting.find('=') + 1).append(kHiddenValue));
  for (const auto& option : options.helm_options) {
    const auto value = option.starts_with("--set") ? option.find('=', option.find('=') + 1) : std::string::npos;
    const std::string shown = value == std::string::npos ? option : option.substr(0, value + 1).append(kHiddenValue);
    text += " --helm-option=" + shell_word(shown);
  }
  for (const auto& option : options.kustomize_options) text += " --kustomize-option=" + shell_word(option);
  for (const auto& path : options.excluded) text += " --exclude " + shell_word(path);
  if (!options.release_name.empty()) text += " --release-name " + shell_word(options.release_name);
  if (!options.deployed_by.empty()) text += " --deployed-by " + shell_word(options.deployed_by);
  for (const auto& image : options.images) text += " --image " + shell_word(image);
  if (!options.project_file.empty()) text += " --project " + shell_word(options.project_file);
  if (command.allows_host_access) text += " --allow-host-access";
  if (options.nodes) text += fmt::format(" --nodes {}", *options.nodes);
  if (!options.cluster_file.empty()) text += " --cluster-config " + shell_word(options.cluster_file);
  if (!options.namespace_.empty()) text += " -n " + shell_word(options.namespace_);
  return text;
}

std::string store_words(const simulator::StoreOptions& store) {
  std::string text = store.store ? " --store " + *store.store : "";
  if (store.etcd_members) text += fmt::format(" --etcd-members {}", *store.etcd_members);
  if (store.apiservers) text += fmt::format(" --apiservers {}", *store.apiservers);
  const auto add = [&text](const char* option, const std::string& value) {
    if (!value.empty()) text += fmt::format(" {} {}", option, shell_word(value));
  };
  add("--etcd-servers", fmt::format("{}", fmt::join(store.etcd.servers, ",")));
  add("--etcd-cafile", store.etcd.ca_file);
  add("--etcd-certfile", store.etcd.certificate_file);
  add("--etcd-keyfile", store.etcd.key_file);
  return text;
}

}  // namespace

std::string repeating_command(const RunCommand& command, const std::string& file, const simulator::Scenario& scenario,
                              bool is_virtual, std::uint64_t seed, std::optional<std::uint64_t> shuffle_seed) {
  std::string text = fmt::format("kubeloop run{} --time {} --seed {}",
                                 file.empty() ? manifest_words(command) : " " + shell_word(name_or_path(file)),
                                 is_virtual ? "virtual" : "real", seed);
  if (shuffle_seed) text += fmt::format(" --shuffle {}", *shuffle_seed);
  text += fault_options(command) + fidelity_options(command);
  for (const auto& [name, value] : scenario.parameters) text += " --set " + shell_word(name + "=" + value);
  if (!command.manifests.kubectl.empty()) text += " --";
  for (const auto& word : command.manifests.kubectl) text += " " + shell_word(word);
  return text;
}

std::string fidelity_options(const RunCommand& command) {
  std::string text;
  if (command.fails_on_warnings) text += " --fail-on-warnings";
  if (command.is_wire) text += " --wire";
  if (command.has_sqlite) text += " --sqlite";
  if (command.plays_all_heartbeats) text += " --all-heartbeats";
  text += store_words(command.store);
  if (command.release) text += " --kubernetes-version " + command.release->text();
  if (!command.scheduler_config.empty()) text += " --scheduler-config " + shell_word(command.scheduler_config);
  return text;
}

}  // namespace kubeloop::cli
