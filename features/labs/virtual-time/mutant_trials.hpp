// Tries the mutants of a lab, for `kubeloop lab lint --mutate`, and finds those that the checks do not notice: in
// virtual time, which blocks, or on daemons if the lab cannot run there.
#pragma once
#include <functional>
#include <string>
#include <vector>

#include "features/labs/mutants/mutants.hpp"
#include "features/labs/trials/trial.hpp"
#include "features/labs/virtual-time/virtual_lab.hpp"

namespace kubeloop::lab {

struct MutantResults {
  std::size_t derived = 0, tried = 0;
  std::size_t recorded = 0;       // earn all points, and the lab says why that is right
  std::vector<Mutant> survivors;  // earn all points without such a record
  // A line with a file and a place for each record of a mutant that loses points.
  std::vector<std::string> stale_records;
};

// `only` is the id of one mutant, or "". `note` gets a description of each, and why it loses points. Errors: those of
// load_mutants(), 404 for an unknown id, and 400 when a right solution does not keep its points for as long as a mutant
// must.
Result<MutantResults> try_mutants(const LabStart& start, const std::string& only,
                                  const std::function<void(const std::string&)>& note);
// Runs try_lab() with the mutants that may run on the host, and has its errors too. The plan must begin with
// solution.sh, which sets the pace. `lab` must outlive the call.
awaitable<Result<MutantResults>> try_mutants_on_daemons(Host host, const Lab& lab, TrialPlan plan, std::string only);

// "FOLDER/FILE:LINE: the mutant ID VERDICT", and the changed line as in a diff. Without a newline at the end.
std::string describe_mutant(const Lab& lab, const Mutant& mutant, const std::string& verdict);

}  // namespace kubeloop::lab
