// Records which parts of a scheduler had work in a test, and names what the user has configured that had none. For
// `sched check` and `sched diff` alike, such a part turns a PASS into CANNOT TELL. Pure, except for idle_extenders().
#pragma once
#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "libs/api/views/pod.hpp"
#include "scenario-runner/verdict/verdict.hpp"

namespace kubeloop::scheduling {

// The settings of a configuration that belong to no plugin.
inline constexpr const char* kNodeShareSetting = "percentageOfNodesToScore";
inline constexpr const char* kExtendersSetting = "extenders";
inline constexpr const char* kBackOffSettings[] = {"podInitialBackoffSeconds", "podMaxBackoffSeconds"};

struct Reach {
  struct Profile {
    std::int64_t bindings = 0;
    // A plugin at an extension point, such as "NodePorts (filter)", or one of the settings above. The value tells
    // whether it had work. A filter has work when it rejects a node, and a score when it decides a placement.
    std::map<std::string, bool> parts{};
  };
  std::set<std::string> served{};             // the names of the profiles that the scheduler under test has
  std::map<std::string, Profile> profiles{};  // by name
  std::set<std::string> resources{};          // that the containers of bound pods request

  void note_binding(const api::Pod& pod);
  // `point` is "" for a setting. A part that has had work once keeps that.
  void note_part(const std::string& profile, std::string_view name, std::string_view point, bool had_work);
  void add(const Reach& other);
};
void to_json(nlohmann::json& out, const Reach& reach);
void from_json(const nlohmann::json& in, Reach& reach);

// Returns an entry for each served profile that has bound no pod.
std::vector<simulator::LeftOut> idle_profiles(const Reach& reach);

// What the two sides of a diff have decided differently.
struct ChangedDecisions {
  bool has_any = false;
  std::set<std::string> plugins{};  // that are known to have turned a decision
};
// Returns an entry for each of the settings that no pod has put to use. They are named as by settings_of().
std::vector<simulator::LeftOut> idle_settings(const Reach& reach, const std::vector<std::string>& settings,
                                              const ChangedDecisions& changed);

// Returns an entry for each extender of a KubeSchedulerConfiguration that was asked about no bound pod, or does not
// answer. A scheduler hides the failures of some calls, so this sends each of those once, without a real pod or node.
std::vector<simulator::LeftOut> idle_extenders(const Reach& reach, const nlohmann::json& configuration);

}  // namespace kubeloop::scheduling
