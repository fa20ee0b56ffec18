// The order in which a version of an application is installed: that of Helm with --wait, of Argo CD, or of kubectl and
// Flux. Pure.
#pragma once
#include <map>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "features/manifests/install/step_object.hpp"

namespace kubeloop::simulator {

struct InstallAction {
  enum class Kind {
    kApply,
    kCreate,      // fails if the object exists
    kDelete,      // does not wait until it is gone
    kDeleteHook,  // does
    kForget,      // it stays in the cluster, but is no longer part of the application
    kAwaitHook,
    kAwaitWorkloads,  // has no object
    kTryCronJob,
    kValidate,        // a hook that this installation does not run is only sent as a dry run
    kLookUpKind,      // the API server must serve the object's kind by now
    kCheckOwner,      // the object must not exist outside the release
    kWarnOfDeletion,  // the tool would delete this Namespace or CRD, with all that it holds
  };
  Kind kind = Kind::kApply;
  StepObject object{};
  std::string event{};  // the hook's, as "pre-install" or "PreSync"; or what follows the wait, as "the PostSync hooks"
  std::vector<StepObject> awaited{};  // by Argo CD; none: all workloads
};

// The objects of the last version of each chart. Those that Flux or Argo CD would prune have the name "".
using InstalledCharts = std::map<std::string, std::vector<StepObject>>;

// Also notes the step's charts in `installed`.
std::vector<InstallAction> plan_installation(const ApplyStep& step, InstalledCharts& installed);

// What admission reads comes before the workloads, and what could refuse the other objects comes last.
int install_phase(const nlohmann::json& object);

}  // namespace kubeloop::simulator
