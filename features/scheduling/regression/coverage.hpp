// Notes during a run what it could have tested but has not, so that "the same decisions" is not taken for more than it
// is.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/scheduling/reach/reach.hpp"
#include "scheduler/review.hpp"

namespace kubeloop::simulator {

// A digest of each setting of a KubeSchedulerConfiguration, by a name such as "NodeAffinity (score)". The values
// themselves could be credentials.
api::StringMap settings_of(const nlohmann::json& configuration);

class Coverage {
 public:
  // Every pod, when it first exists.
  void note_pod(const std::string& scheduler_name, bool has_node, bool is_pinned);
  void note_gate();
  [[nodiscard]] bool has_gates() const;
  void note_attempt(const scheduler::PodInfo& pod, const scheduler::Verdict& verdict, bool is_first);
  // `own` is the verdict of our plugins, also if a program decides.
  void note_filters(const scheduler::Attempt& attempt, const scheduler::Verdict& own);
  // Call it at the end. `configuration` is a KubeSchedulerConfiguration.
  void note_configuration(const nlohmann::json& configuration, const scheduler::Cache& cache);

  // `served` are the scheduler names of the run's profiles.
  std::vector<std::string> untested(const std::set<std::string>& served) const;
  // The same for each profile, as data. Its `served` is empty.
  [[nodiscard]] scheduling::Reach reach() const;

 private:
  void add_idle_plugins(std::vector<std::string>& lines) const;

  struct Pods {
    std::size_t placed = 0, waiting = 0, tried = 0;
  };

  std::map<std::string, Pods> by_scheduler_;
  std::size_t pinned_ = 0;
  // By profile and plugin: whether it had work.
  using PluginWork = std::map<std::string, std::map<std::string, bool, std::less<>>>;
  PluginWork filters_, scores_;
  std::set<std::string> foreign_;
  scheduling::Reach reach_;  // without those two
  std::set<const scheduler::Profile*> profiles_;
  std::set<std::string_view> exercised_;  // the lines of kUnexercised that do not apply
  std::set<std::string> refused_;         // uids
  std::string last_creation_;
  std::int64_t last_priority_ = 0;
  std::set<std::string> missing_resources_;
};

}  // namespace kubeloop::simulator
