// The ClusterRoles view, edit and admin, as data. Each one aggregates the one before it and a role
// system:aggregate-to-NAME. They start with their rules in place, so a new cluster need not wait for the controller
// that aggregates them. Source: the bootstrap policy of Kubernetes' RBAC authorizer.
#include "apiserver/background.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

enum RoleLevel { kViewer, kEditor, kAdministrator };
constexpr const char* kRoleNames[] = {"view", "edit", "admin"};

constexpr const char* kReadVerbs = "get list watch";
constexpr const char* kWriteVerbs = "create delete deletecollection patch update";
constexpr const char* kAllVerbs = "create delete deletecollection get list patch update watch";

struct DefaultRule {
  RoleLevel level;
  const char *verbs, *groups, *resources;  // separated by spaces; an empty word is the core group
};
// In the order that they have in admin.
constexpr DefaultRule kDefaultRules[] = {
    {kEditor, kReadVerbs, "", "pods/attach pods/exec pods/portforward pods/proxy secrets services/proxy"},
    {kEditor, "impersonate", "", "serviceaccounts"},
    {kEditor, kWriteVerbs, "", "pods pods/attach pods/exec pods/portforward pods/proxy"},
    {kEditor, "create", "", "pods/eviction"},
    {kEditor, kWriteVerbs, "",
     "configmaps persistentvolumeclaims replicationcontrollers replicationcontrollers/scale secrets serviceaccounts "
     "services services/proxy"},
    {kEditor, "create", "", "serviceaccounts/token"},
    {kEditor, kWriteVerbs, " events.k8s.io", "events"},
    {kEditor, kWriteVerbs, "apps",
     "daemonsets deployments deployments/rollback deployments/scale replicasets replicasets/scale statefulsets "
     "statefulsets/scale"},
    {kEditor, kWriteVerbs, "autoscaling", "horizontalpodautoscalers"},
    {kEditor, kWriteVerbs, "batch", "cronjobs jobs"},
    {kEditor, kWriteVerbs, "extensions",
     "daemonsets deployments deployments/rollback deployments/scale ingresses networkpolicies replicasets "
     "replicasets/scale replicationcontrollers/scale"},
    {kEditor, kWriteVerbs, "policy", "poddisruptionbudgets"},
    {kEditor, kWriteVerbs, "networking.k8s.io", "ingresses networkpolicies"},
    {kEditor, kAllVerbs, "coordination.k8s.io", "leases"},
    {kEditor, kWriteVerbs, "resource.k8s.io", "resourceclaims resourceclaimtemplates"},
    {kViewer, kReadVerbs, "",
     "configmaps endpoints persistentvolumeclaims persistentvolumeclaims/status pods replicationcontrollers "
     "replicationcontrollers/scale serviceaccounts services services/status"},
    {kViewer, kReadVerbs, "",
     "bindings limitranges namespaces/status pods/log pods/status replicationcontrollers/status resourcequotas "
     "resourcequotas/status"},
    {kViewer, kReadVerbs, "", "namespaces"},
    {kViewer, kReadVerbs, " events.k8s.io", "events"},
    {kViewer, kReadVerbs, "discovery.k8s.io", "endpointslices"},
    {kViewer, kReadVerbs, "apps",
     "controllerrevisions daemonsets daemonsets/status deployments deployments/scale deployments/status replicasets "
     "replicasets/scale replicasets/status statefulsets statefulsets/scale statefulsets/status"},
    {kViewer, kReadVerbs, "autoscaling", "horizontalpodautoscalers horizontalpodautoscalers/status"},
    {kViewer, kReadVerbs, "batch", "cronjobs cronjobs/status jobs jobs/status"},
    {kViewer, kReadVerbs, "extensions",
     "daemonsets daemonsets/status deployments deployments/scale deployments/status ingresses ingresses/status "
     "networkpolicies replicasets replicasets/scale replicasets/status replicationcontrollers/scale"},
    {kViewer, kReadVerbs, "policy", "poddisruptionbudgets poddisruptionbudgets/status"},
    {kViewer, kReadVerbs, "networking.k8s.io", "ingresses ingresses/status networkpolicies"},
    {kViewer, kReadVerbs, "resource.k8s.io", "resourceclaims resourceclaims/status resourceclaimtemplates"},
    {kAdministrator, "create", "authorization.k8s.io", "localsubjectaccessreviews"},
    {kAdministrator, kAllVerbs, "rbac.authorization.k8s.io", "rolebindings roles"},
};

std::string aggregation_label(int level) {
  return std::string("rbac.authorization.k8s.io/aggregate-to-") + kRoleNames[level];
}

// A role with the rules of the levels from `lowest` to `highest`.
Json default_role(const std::string& name, int lowest, int highest) {
  Json role{{"apiVersion", "rbac.authorization.k8s.io/v1"}, {"kind", "ClusterRole"}};
  role["metadata"]["name"] = name;
  role["metadata"]["labels"]["kubernetes.io/bootstrapping"] = "rbac-defaults";
  role["metadata"]["annotations"]["rbac.authorization.kubernetes.io/autoupdate"] = "true";
  for (const auto& [level, verbs, groups, resources] : kDefaultRules) {
    if (level < lowest || level > highest) continue;
    Json& rule = role["rules"].emplace_back();
    rule["verbs"] = split(verbs, ' ');
    rule["apiGroups"] = split(groups, ' ');
    rule["resources"] = split(resources, ' ');
  }
  return role;
}

}  // namespace

std::vector<Json> default_cluster_roles() {
  std::vector<Json> roles;
  for (int level : {kViewer, kEditor, kAdministrator}) {
    const std::string name = kRoleNames[level];
    Json& part = roles.emplace_back(default_role("system:aggregate-to-" + name, level, level));
    part["metadata"]["labels"][aggregation_label(level)] = "true";
    Json& whole = roles.emplace_back(default_role(name, kViewer, level));
    whole["aggregationRule"]["clusterRoleSelectors"][0]["matchLabels"][aggregation_label(level)] = "true";
    if (level != kAdministrator) whole["metadata"]["labels"][aggregation_label(level + 1)] = "true";
  }
  return roles;
}

}  // namespace kubeloop::apiserver
