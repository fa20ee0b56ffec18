// A KubeSchedulerConfiguration (kubescheduler.config.k8s.io/v1) as plain data, and its strict parser. What the parser
// accepts, the scheduler can run. Pure. configuration.schema lists the fields and their rules.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include "libs/client/leader_election.hpp"
#include "libs/client/pace.hpp"
#include "scheduler/extenders/extender_spec.hpp"
#include "scheduler/framework/profile_spec.hpp"
#include "scheduler/scheduling_queue.hpp"

namespace kubeloop::api {
struct Type;
}

namespace kubeloop::scheduler {

struct Configuration {
  std::vector<ProfileSpec> profiles = {ProfileSpec()};  // at least one
  std::vector<ExtenderSpec> extenders;                  // the ignorable ones last
  QueueOptions queue;
  std::string kubeconfig;  // of clientConnection; only node mode uses it
  client::Pace pace;       // of clientConnection
  bool is_elected = true;
  client::LeaderElectionOptions election;  // without an identity
};

// Parses YAML or JSON. The error is a 400 with one line that begins with `name`, in kube-scheduler's words where it has
// any. Unlike kube-scheduler, it also refuses negative weights, and unknown plugins that are disabled or configured.
// It accepts what any release does.
Result<Configuration> parse_configuration(std::string_view text, std::string_view name = "configuration");

// 400, like parse_configuration(), if kube-scheduler of this release would refuse the text. "" means the defaults.
Result<void> check_configuration(std::string_view text, KubernetesRelease release,
                                 std::string_view name = "configuration");

// As in kube-scheduler, --kube-api-qps and --kube-api-burst count only without a configuration file.
client::Pace pace_of(client::Pace by_flags, std::optional<client::Pace> by_file);

struct SchedulerOptions;
// The options of a scheduler with a valid configuration.
SchedulerOptions options_of(const Configuration& configuration, KubernetesRelease release);
// The same from a text that parse_configuration() accepts; "" means the defaults.
SchedulerOptions options_of(std::string_view text, KubernetesRelease release);

// The rest is shared by configuration.cpp and rules.cpp.
using NamedTable = std::pair<std::string, std::string>;
const std::vector<NamedTable>& configuration_tables();
// A type of configuration.schema, or null.
const api::Type* find_configuration_type(const std::string& name);
// The rules that a decoded value breaks, each as "PATH: MESSAGE".
std::vector<std::string> broken_rules(const api::Type& type, const nlohmann::json& value);

}  // namespace kubeloop::scheduler
