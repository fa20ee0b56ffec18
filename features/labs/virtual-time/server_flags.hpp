// The flags of the API server that a lab's `apiserverFlags` and `kubeloop up --apiserver-flag` can set in virtual time:
// those that scenarios know, and the audit log, whose files are on the learner's machine.
#pragma once
#include <string>
#include <vector>

#include "apiserver/hub/hub.hpp"
#include "features/labs/virtual-time/learner_machine.hpp"

namespace kubeloop::lab {

// `flag` is "NAME=VALUE", with or without dashes.
bool is_virtual_server_flag(const std::string& flag);

// `flags` are "--NAME=VALUE" with absolute paths. 400 for one that is invalid or does not exist in virtual time; also
// the errors of the files. `env` and `machine` must outlive the hub.
Result<void> apply_server_flags(const Env& env, const std::vector<std::string>& flags, LearnerMachine& machine,
                                apiserver::HubOptions& hub);

}  // namespace kubeloop::lab
