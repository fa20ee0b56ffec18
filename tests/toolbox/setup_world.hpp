// A kubeadm cluster in virtual time, with a shell on each node.
#pragma once
#include "features/toolbox/console/machine.hpp"
#include "features/toolbox/kubeadm/kubeadm_cluster.hpp"
#include "kubelet-sim/kubelet/requests/session.hpp"
#include "libs/base/crypto/issuing.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {

struct SetupWorld : KubeletWorld {
  explicit SetupWorld(bool has_keys = true) {
    stop_sim();
    KubeadmOptions kubeadm;
    if (has_keys) {
      kubeadm.plan.ca = *crypto::make_ca("kubernetes", crypto::Validity(hub.loop.wall(), std::chrono::years(10)));
      kubeadm.plan.token_key = *crypto::make_private_key("P-256");
    }
    options.add_control_plane(kubeadm);
    start_sim();
    run_for(1s);
  }
  // The output and the errors.
  std::string on(const std::string& node, const std::string& script) {
    ChannelRequest wanted;
    wanted.has_output = true;
    const auto session = UserSession::exec(sim->machine(node)->system, {"bash", "-c", "exec 2>&1\n" + script}, wanted);
    REQUIRE(run_until(5min, [&] { return session->final_status().has_value(); }));
    std::string all;
    for (auto piece = session->take_output(); !piece.empty(); piece = session->take_output()) all += piece.printed;
    return all;
  }
  void expect(const std::string& script, const std::string& part, const std::string& node = "controlplane") {
    const std::string output = on(node, script);
    CHECK_MESSAGE(output.contains(part), script, "\n", output);
  }
};

}  // namespace kubeloop::kubelet_sim
