// The strategies of PodTemplates and of ReplicationControllers, which take their selector and labels from the pod
// template. Source: k8s.io/kubernetes/pkg/apis/core/v1 (SetDefaults_ReplicationController) and pkg/registry/core.
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"

namespace kubeloop::apiserver {
namespace {

void set_pod_template_defaults(Json& object) {
  if (member(member(object, "template"), "spec").is_object()) set_pod_spec_defaults(object["template"]["spec"]);
}

void prepare_pod_template_for_update(Json& object, const Json& old) {
  if (member(object, "template") == member(old, "template")) return;
  object["metadata"]["generation"] = number_at(member(old, "metadata"), "generation") + 1;
}

std::vector<std::string> warn_of_own_template(const Json& object) {
  return warn_of_template(member(object, "template"), "template");
}

void set_replication_controller_defaults(Json& object) {
  set_template_defaults(object);
  const Json labels = member(member(member(member(object, "spec"), "template"), "metadata"), "labels");
  if (labels.empty()) return;
  if (member(member(object, "spec"), "selector").empty()) object["spec"]["selector"] = labels;
  if (member(member(object, "metadata"), "labels").empty()) object["metadata"]["labels"] = labels;
}

}  // namespace

const Strategy& pod_template_strategy() {
  static const Strategy kStrategy{
      .resource = "podtemplates",
      .set_defaults = set_pod_template_defaults,
      .prepare_for_update = prepare_pod_template_for_update,
      .warnings_on_create = warn_of_own_template,
      .warnings_on_update = warn_of_own_template,
      .has_generation = true,
      .returns_deleted_object = true,
  };
  return kStrategy;
}

const Strategy& replication_controller_strategy() {
  static const Strategy kStrategy{
      .resource = "replicationcontrollers",
      .set_defaults = set_replication_controller_defaults,
      .warnings_on_create = warn_of_workload,
      .has_generation = true,
      .orphans_by_default = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
