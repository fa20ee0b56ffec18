// Leaves out the objects of a dump that the API server would refuse. A real server has accepted them, by the rules of
// another release or with other feature gates, so they must not end the import.
#pragma once
#include <string>
#include <vector>

#include "features/scheduling/import/import.hpp"

namespace kubeloop::simulator {

// `dump` must be settled, and is so afterwards; make_start_state() then accepts it. The objects are counted in
// Dump::left_out, and their kinds and fields become gaps. `refusals` gets a line for each with its name and the reason,
// also if this fails. Errors are those of settle_dump(), and 422 for a refused object that others cannot do without.
Result<void> leave_out_refused_objects(Dump& dump, std::vector<std::string>& refusals);

}  // namespace kubeloop::simulator
