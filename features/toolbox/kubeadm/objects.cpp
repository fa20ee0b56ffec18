// Builds kubeadm's ConfigMaps, roles and bindings.
#include "features/toolbox/kubeadm/objects.hpp"

#include "features/toolbox/kubeadm/pki.hpp"
#include "libs/api/codec/yaml.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr const char* kRbacGroup = "rbac.authorization.k8s.io";

// Without a namespace, `kind` is that of the whole cluster: "Role" becomes "ClusterRole".
Json rbac_object(const std::string& kind, const std::string& namespace_, const std::string& name) {
  Json object = {{"apiVersion", std::string(kRbacGroup) + "/v1"},
                 {"kind", namespace_.empty() ? "Cluster" + kind : kind}};
  object["metadata"]["name"] = name;
  if (!namespace_.empty()) object["metadata"]["namespace"] = namespace_;
  return object;
}

Json role_to_get(const std::string& namespace_, const std::string& role, const std::string& resource,
                 const std::string& name) {
  Json object = rbac_object("Role", namespace_, role);
  object["rules"][0] = {{"apiGroups", Words{""}}, {"resources", Words{resource}}, {"verbs", Words{"get"}}};
  if (!name.empty()) object["rules"][0]["resourceNames"][0] = name;
  return object;
}

Json binding_of(const std::string& namespace_, const std::string& name, const std::string& role, const Words& subjects,
                const char* subject_kind = "Group") {
  Json object = rbac_object("RoleBinding", namespace_, name);
  object["roleRef"] = {{"apiGroup", kRbacGroup}, {"kind", namespace_.empty() ? "ClusterRole" : "Role"}, {"name", role}};
  for (const auto& subject : subjects)
    object["subjects"].push_back(Json{{"apiGroup", kRbacGroup}, {"kind", subject_kind}, {"name", subject}});
  return object;
}

Json config_map_with(const char* namespace_, const char* name, const char* key, const Json& document) {
  Json object = {{"apiVersion", "v1"}, {"kind", "ConfigMap"}};
  object["metadata"] = {{"name", name}, {"namespace", namespace_}};
  object["data"][key] = api::to_yaml(document);
  return object;
}

std::vector<Json> shared_with_nodes(const char* name, const char* key, const Json& document, const char* role) {
  return {config_map_with("kube-system", name, key, document), role_to_get("kube-system", role, "configmaps", name),
          binding_of("kube-system", role, role, {kNodeTokenGroup, "system:nodes"})};
}

}  // namespace

Json admins_binding() {
  return binding_of("", "kubeadm:cluster-admins", "cluster-admin", {"kubeadm:cluster-admins"});
}

std::vector<Json> kubeadm_config_objects(const Configuration& configuration) {
  return shared_with_nodes("kubeadm-config", "ClusterConfiguration", configuration.cluster,
                           "kubeadm:nodes-kubeadm-config");
}

std::vector<Json> kubelet_config_objects(const Configuration& configuration) {
  return shared_with_nodes("kubelet-config", "kubelet", configuration.kubelet, "kubeadm:kubelet-config");
}

std::vector<Json> bootstrap_objects(const Configuration& configuration, const std::string& ca_pem) {
  const std::string approval = "system:certificates.k8s.io:certificatesigningrequests:";
  const std::string public_role = "kubeadm:bootstrap-signer-clusterinfo";
  return {
      role_to_get("", "kubeadm:get-nodes", "nodes", ""),
      binding_of("", "kubeadm:get-nodes", "kubeadm:get-nodes", {kNodeTokenGroup}),
      binding_of("", "kubeadm:kubelet-bootstrap", "system:node-bootstrapper", {kNodeTokenGroup}),
      binding_of("", "kubeadm:node-autoapprove-bootstrap", approval + "nodeclient", {kNodeTokenGroup}),
      binding_of("", "kubeadm:node-autoapprove-certificate-rotation", approval + "selfnodeclient", {"system:nodes"}),
      config_map_with("kube-public", "cluster-info", "kubeconfig",
                      kubeconfig_for("", configuration.endpoint(), ca_pem)),
      role_to_get("kube-public", public_role, "configmaps", "cluster-info"),
      binding_of("kube-public", public_role, public_role, {"system:anonymous"}, "User"),
  };
}

std::vector<Json> rights_of_joining_nodes(const std::string& role, const std::string& resource,
                                          const std::string& name) {
  return {role_to_get("kube-system", role, resource, name), binding_of("kube-system", role, role, {kNodeTokenGroup})};
}

}  // namespace kubeloop::kubelet_sim::kubeadm
