// How a scheduler that is a program of its own is started: its words, and the configuration and flags that make it
// repeatable and lead it to our API server only. Pure, apart from reading its configuration.
#pragma once
#include <nlohmann/json.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "clusters/spec/cluster_spec.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::simulator {

// In a command, it stands for the path of our kubeconfig, and says that the program takes no flags of kube-scheduler.
inline constexpr std::string_view kKubeconfigWord = "{kubeconfig}";

struct ProgramLaunch {
  SchedulerCommand command;
  std::vector<std::string> words;                              // without the flags that we replace
  nlohmann::json configuration;                                // a KubeSchedulerConfiguration
  bool names_configuration = false, names_kubeconfig = false;  // the command had such a flag
  bool takes_flags = true;                                     // those of kube-scheduler, as far as we know
  std::set<std::string> names;                                 // the values of spec.schedulerName that it serves
  KubernetesRelease release;                                   // of its API server
};

// Splits at blanks, with quotes and backslashes as in a shell. Nothing is expanded.
Result<std::vector<std::string>> split_command(std::string_view line);

// `setup.program` must have a line. Without a --config in it, the program gets `setup.config`.
Result<ProgramLaunch> read_launch(const ComponentSetup& setup);

// The configuration with our kubeconfig, one worker, no leader election and no limit of requests.
std::string configuration_text(const ProgramLaunch& launch, const std::string& kubeconfig);
std::vector<std::string> launch_words(const ProgramLaunch& launch, const std::string& kubeconfig,
                                      const std::string& configuration);
// Whether a program that has ended with this log has refused one of the flags that we add.
bool has_refused_flags(std::string_view log);

// --- For any scheduler, ours or a program.

ComponentSetup scheduler_setup(const std::map<std::string, ComponentSetup>& components);
// The KubeSchedulerConfiguration as a document; without profiles if there is none.
Result<nlohmann::json> configuration_of(const ComponentSetup& setup);
Result<std::set<std::string>> served_names(const ComponentSetup& setup);
Result<std::set<std::string>> rescheduled_names(const StateFile& state, const ComponentSetup& setup);
// The setup of our own scheduler when it only keeps the queue and binds, while another one decides about these names.
ComponentSetup driver_setup(ComponentSetup setup, const std::set<std::string>& names);

}  // namespace kubeloop::simulator
