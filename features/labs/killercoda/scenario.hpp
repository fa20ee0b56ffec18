// Reads a Killercoda scenario, a directory with an index.json, as a lab with steps. Its scripts become data for the
// simulated shell; none runs on the host. docs/guides/killercoda.md says what differs from Killercoda.
#pragma once
#include <string>

#include "features/labs/lab.hpp"

namespace kubeloop::lab::killercoda {

// It has an index.json, and no lab.yaml.
bool is_scenario(const std::string& directory);

// Reads only index.json. The id is the name of the directory, as far as an id may have its characters.
Result<LabInfo> load_scenario_info(const std::string& directory);
// Errors: those of read_index; a line for each link out of the directory; and a line for each thing that a setup or
// verify script needs and the simulation lacks. What only the text needs is in Lab::warnings.
Result<Lab> load(const std::string& directory);

}  // namespace kubeloop::lab::killercoda
