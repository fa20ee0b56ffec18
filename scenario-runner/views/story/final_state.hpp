// The last words of a story: how the workloads, the pods and the nodes are in the end. Pure.
#pragma once
#include "clusters/flow/object_record.hpp"

namespace kubeloop::simulator {

std::string final_state_in_words(const ObjectRecord& objects);

}  // namespace kubeloop::simulator
