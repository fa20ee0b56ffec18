// A cluster of two nodes in virtual time, with a shell on node-1: for scripts, or at a terminal.
#pragma once
#include "features/toolbox/console/machine.hpp"
#include "kubelet-sim/kubelet/requests/session.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {

struct NodeShell : KubeletWorld {
  NodeShell() : KubeletWorld(2) {
    run_for(1s);
    give_network();
    give_network("node-2", "10.128.2");
  }
  // Returns the output and the errors.
  doctest::String run(const std::string& script) {
    ChannelRequest wanted;
    wanted.has_output = true;
    const auto own = UserSession::exec(sim->machine("node-1")->system, {"bash", "-c", "exec 2>&1\n" + script}, wanted);
    REQUIRE(run_until(5min, [&] { return own->final_status().has_value(); }));
    std::string all;
    for (auto piece = own->take_output(); !piece.empty(); piece = own->take_output()) all += piece.printed;
    return all.c_str();
  }

  void open_terminal(bool has_editor = true) {
    const ChannelRequest wanted{
        .has_input = true, .has_output = true, .has_terminal = true, .is_console = true, .has_editor = has_editor};
    session = UserSession::exec(sim->machine("node-1")->system, {"bash"}, wanted);
    type("");
  }
  // Returns what is shown within a second, with plain line breaks.
  doctest::String type(const std::string& keys) {
    session->receive(keys);
    run_for(1s);
    std::string shown;
    for (auto piece = session->take_output(); !piece.empty(); piece = session->take_output()) {
      shown += piece.printed;
      edit_requests += piece.edit_request;
    }
    std::erase(shown, '\r');
    return shown.c_str();
  }
  // Gives root a kubeconfig with all rights.
  void give_kubeconfig() {
    REQUIRE(run(R"sh(cd /tmp; echo 'A placeholder for kubernetes-super-admin: virtual time' > admin.crt
      { k config set-cluster own --server https://10.96.0.1; k config set-context own --cluster own --user admin
        k config set-credentials admin --client-certificate admin.crt --embed-certs; k config use-context own
      } >/dev/null)sh") == "");
  }

  std::unique_ptr<UserSession> session;
  std::string edit_requests;
};

}  // namespace kubeloop::kubelet_sim
