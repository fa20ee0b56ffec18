// Turns the command line that a suite gives kube-apiserver into those of our daemons. Pure.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "features/operators/envtest/assets.hpp"
#include "features/operators/envtest/etcd_stand_in.hpp"
#include "libs/api/flags/given_flags.hpp"

namespace kubeloop::simulator {

// The flags of `apiserver`. With the folder of a stand-in, the sqlite store takes the place of etcd.
api::GivenFlags envtest_hub_flags(api::GivenFlags given, const std::optional<EtcdFolder>& etcd,
                                  const EnvtestParts& parts);

// The daemons that these parts need, by the names of their programs.
std::vector<std::string> envtest_components(const EnvtestParts& parts);

// In the next three, `folder` has client-ca.crt (the suite's CAs and ours), ca.crt, ca.key, and a kubeconfig NAME.conf
// for each component.

// Adds what the hub needs to let the components in.
void admit_components(api::GivenFlags& hub, const EnvtestParts& parts, const std::string& folder);
// The flags of a component. Only the kubelets use `port`.
std::vector<std::string> envtest_component_flags(const std::string& name, const api::GivenFlags& hub,
                                                 const EnvtestParts& parts, const std::string& folder, int port);
// Where the components reach the hub.
std::string envtest_hub_url(const api::GivenFlags& hub);

}  // namespace kubeloop::simulator
