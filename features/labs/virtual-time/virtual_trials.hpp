// The trials of trial.hpp in virtual time, for `kubeloop lab lint --virtual`: one after the other, from one run of the
// setup. The scripts run in the simulated shell, so nothing of a lab runs on the host. Blocking.
#pragma once
#include <string>

#include "features/labs/trials/trial.hpp"
#include "features/labs/virtual-time/virtual_lab.hpp"

namespace kubeloop::lab {

// Why the lab can be tried only on daemons, such as "needs trivy"; "" if nothing keeps it from virtual time.
std::string virtual_obstacle(const Lab& lab);

// The errors are those of try_lab().
Result<void> try_lab_in_virtual_time(const LabStart& start, const TrialPlan& plan);

}  // namespace kubeloop::lab
