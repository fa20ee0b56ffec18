// A pod whose script calls the API server.
#pragma once
#include <doctest/doctest.h>

#include "tests/kubelet-sim/kubelet_world.hpp"

namespace kubeloop::kubelet_sim {

// Runs a script in a pod. In it, `ask PATH [OPTION...]` prints the code of the answer, and $own is the pod's token.
inline void start_api_script(KubeletWorld& world, const std::string& script) {
  world.run_for(2s);
  world.give_network();
  const nlohmann::json ca{{"metadata", {{"name", "kube-root-ca.crt"}}}, {"data", {{"ca.crt", "x"}}}};
  world.hub.post("/api/v1/namespaces/default/configmaps", ca);
  auto pod = world.pod_body("asker", "bitnami/kubectl:1.33", "node-1");
  pod["spec"]["restartPolicy"] = "Never";
  pod["spec"]["containers"][0]["command"] = {"sh", "-c", R"sh(
    own="Authorization: Bearer $(cat /var/run/secrets/kubernetes.io/serviceaccount/token)"
    ask() { p=$1; shift; curl -sk -o /tmp/answer -w '%{http_code} ' "$@" "https://$KUBERNETES_SERVICE_HOST$p"; }
  )sh" + script};
  world.create_pod(pod);
}

inline void allow_pods_everything(KubeletWorld& world) {
  const auto binding = nlohmann::json::parse(R"({"metadata": {"name": "all"},
    "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"},
    "subjects": [{"kind": "ServiceAccount", "namespace": "default", "name": "default"}]})");
  REQUIRE(world.hub.post("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", binding).code == 201);
}

}  // namespace kubeloop::kubelet_sim
