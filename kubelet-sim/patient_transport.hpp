// The way from the kubelets of a kubeadm cluster to the hub, which they start themselves. While there is none, reads
// and registrations wait for it. If they failed, their back-off would keep the nodes away long after it is back.
#pragma once
#include "kubelet-sim/kubeadm_options.hpp"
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

// What kubelet-sim has in addition in a kubeadm cluster.
struct KubeadmCluster {
  KubeadmCluster(KubernetesRelease release, http::Transport& hub, KubeadmOptions options) : transport(hub, plane) {
    plane.plan = std::move(options.plan);
    plane.plan.release = release;
    plane.host = std::move(options.host);
    plane.follow_trust = std::move(options.follow_trust);
    plane.is_serving = !plane.host;
  }

  ControlPlane plane;
  PatientTransport transport;
};

}  // namespace kubeloop::kubelet_sim
