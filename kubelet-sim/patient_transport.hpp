// The way from the kubelets of a kubeadm cluster to the hub, which they start themselves. While there is none, reads
// and registrations wait for it. If they failed, their back-off would keep the nodes away long after it is back.
#pragma once
#include "kubelet-sim/runtime/control_plane.hpp"
#include "libs/http/transport.hpp"

namespace kubeloop::kubelet_sim {

class PatientTransport final : public http::Transport {
 public:
  // Both must outlive it.
  PatientTransport(http::Transport& hub, ControlPlane& plane) : hub_(hub), plane_(plane) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    const bool waits = request.method == "GET" || request.target == "/api/v1/nodes";
    while (waits && !plane_.is_serving) co_await plane_.began_serving.wait();
    co_return co_await hub_.send(std::move(request));
  }

 private:
  http::Transport& hub_;
  ControlPlane& plane_;
};

}  // namespace kubeloop::kubelet_sim
