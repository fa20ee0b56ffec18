// Who is who for a lab's API server in virtual time. Tokens and client certificates are real, but their keys follow
// from the seed. Only the administrator's certificate is a placeholder, which saves a signature for each request.
#pragma once
#include <memory>
#include <string>

#include "apiserver/authentication/options.hpp"
#include "features/labs/virtual-time/learner_machine.hpp"

namespace kubeloop::lab {

// As `kubeloop up` sets them, with a new key for tokens. Call it while a crypto::SeededRandomness lives.
Result<std::shared_ptr<const apiserver::AuthenticationOptions>> lab_authentication();
// The administrator's, with the context kubeloop-CLUSTER.
std::string virtual_kubeconfig(const std::string& cluster, const std::string& ca_pem);

// Passes requests on to `admin`, which must outlive it. Those of the learner's machine keep their own credentials,
// unless these are the administrator's.
std::unique_ptr<http::Transport> make_learner_link(http::Transport& admin);
// LabCluster::sign_in() with the kubeconfig at that path of the machine. `admin` must outlive the result.
Result<std::unique_ptr<http::Transport>> sign_in_from(const LearnerMachine& machine, const std::string& path,
                                                      http::Transport& admin, const std::string& ca_pem);

}  // namespace kubeloop::lab
