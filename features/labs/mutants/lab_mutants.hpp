// The mutants of a lab's folder, and its file solutions/mutants.yaml, which records those that are right solutions.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "features/labs/mutants/mutants.hpp"

namespace kubeloop::lab {

inline constexpr const char* kMutantRecords = "solutions/mutants.yaml";

struct LabMutants {
  std::vector<Mutant> all;
  std::map<std::string, int> recorded;  // by id: the line of the record
};

// `start` has the objects at the end of the setup, of which a mutant deletes one. Errors name a file and a line; among
// them is a record of a mutant that does not exist.
Result<LabMutants> load_mutants(const Lab& lab, const simulator::ClusterView& start);
// Finds the same errors without the setup.
Result<void> check_mutant_records(const Lab& lab);

}  // namespace kubeloop::lab
