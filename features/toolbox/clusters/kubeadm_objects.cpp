// Creates the objects of features/toolbox/kubeadm/, and asks whether their pods are ready.
#include "features/toolbox/clusters/kubeadm_objects.hpp"

#include <nlohmann/json.hpp>

#include "libs/api/schema/schema.hpp"

namespace kubeloop::simulator {
namespace {

api::Resource kubeadm_resource_of(const nlohmann::json& object) {
  const auto api_version = object.value("apiVersion", "");
  const auto slash = api_version.find('/');
  const api::KindInfo& kind =
      *api::Schema::builtin().find_kind(slash == std::string::npos ? "" : api_version.substr(0, slash),
                                        api_version.substr(slash + 1), object.value("kind", ""));
  return {kind.group, kind.version, kind.plural, kind.kind, kind.is_namespaced};
}

}  // namespace

awaitable<Result<void>> create_kubeadm_objects(client::ApiClient client, kubelet_sim::kubeadm::ClusterPlan plan) {
  const auto objects = kubelet_sim::kubeadm::cluster_objects(plan);
  for (const auto& object : objects) {
    const std::string namespace_ = object.at("metadata").value("namespace", "");
    const auto made = co_await client.create(kubeadm_resource_of(object), namespace_, object.dump(), client::Cause());
    if (made || made.error().code() == 409) continue;
    // After an interrupted start, the DNS Service is refused for its address, before its name is looked at.
    const std::string name = object.at("metadata").value("name", "");
    const auto found = co_await client.get(kubeadm_resource_of(object), namespace_, name, client::Cause());
    if (!found) co_return failure(made.error());
  }
  co_return Result<void>();
}

awaitable<Result<void>> renew_cluster_info(client::ApiClient client, kubelet_sim::kubeadm::ClusterPlan plan) {
  const auto objects = kubelet_sim::kubeadm::cluster_objects(plan);
  for (const auto& object : objects) {
    if (object.value("kind", "") != "ConfigMap" || object.at("metadata").value("name", "") != "cluster-info") continue;
    const auto patched = co_await client.patch(kubeadm_resource_of(object), "kube-public", "cluster-info",
                                               client::PatchType::kMerge, object.dump(), client::Cause());
    if (!patched && patched.error().code() != 404) co_return failure(patched.error());
  }
  co_return Result<void>();
}

awaitable<std::string> find_missing_addon(client::ApiClient client) {
  using Pointer = nlohmann::json::json_pointer;
  const std::vector<std::string> kinds = {"daemonsets", "deployments"};
  for (const auto& kind : kinds) {
    const std::string path = "/apis/apps/v1/namespaces/kube-system/" + kind;
    const auto text = co_await client.raw("GET", path, "", "", client::Cause());
    if (!text) co_return text.error().message();
    const auto list = nlohmann::json::parse(*text, nullptr, false);
    if (!list.is_object()) co_return "the list of " + kind + " cannot be read";
    const bool is_set = kind == "daemonsets";
    for (const auto& one : list.value("items", nlohmann::json::array())) {
      const int wanted = one.value(Pointer(is_set ? "/status/desiredNumberScheduled" : "/spec/replicas"), 0);
      const int ready = one.value(Pointer(is_set ? "/status/numberReady" : "/status/readyReplicas"), 0);
      if (ready == 0 || ready < wanted) co_return one.value(Pointer("/metadata/name"), "") + " is not ready";
    }
  }
  co_return "";
}

awaitable<std::string> complete_kubeadm_cluster(client::ApiClient client, KubernetesRelease release) {
  // A real cluster has the objects already.
  const auto found = co_await client.get(api::kConfigMaps, "kube-system", "kubeadm-config", client::Cause());
  if (!found) {
    kubelet_sim::kubeadm::ClusterPlan plan;
    plan.release = release;
    const auto created = co_await create_kubeadm_objects(client, plan);
    if (!created) co_return created.error().message();
  }
  co_return co_await find_missing_addon(client);
}

}  // namespace kubeloop::simulator
