// The strategies of ControllerRevisions and of StatefulSets, with the rules for the claims from which each pod gets its
// own volumes. Source: k8s.io/kubernetes/pkg/apis/apps/validation (ValidateStatefulSet) and pkg/apis/apps/v1
// (SetDefaults_StatefulSet).
#include <algorithm>
#include <array>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"

namespace kubeloop::apiserver {
namespace {

// The partition is set even when the type is the default one, but only if the client gave neither of them.
void set_update_defaults(Json& update) {
  if (text_at(update, "type").empty()) {
    update["type"] = "RollingUpdate";
    if (!update.contains("rollingUpdate")) update["rollingUpdate"] = Json::object();
  }
  auto pace = update.find("rollingUpdate");
  if (text_at(update, "type") == "RollingUpdate" && pace != update.end() && !pace->contains("partition")) {
    (*pace)["partition"] = 0;
  }
}

void set_stateful_set_defaults(Json& object) {
  set_template_defaults(object);
  auto spec = object.find("spec");
  if (spec == object.end() || !spec->is_object()) return;
  set_update_defaults((*spec)["updateStrategy"]);
  auto claims = spec->find("volumeClaimTemplates");
  if (claims == spec->end() || !claims->is_array()) return;
  for (auto& claim : *claims) {
    claim["apiVersion"] = "v1";
    claim["kind"] = "PersistentVolumeClaim";
  }
}

// The volumes of the pods: one for each claim, then those of the template that no claim replaces.
Json volumes_of(const Json& spec) {
  Json volumes = Json::array();
  std::set<std::string_view> names;
  for (const auto& claim : member(spec, "volumeClaimTemplates")) {
    const auto& name = text_at(member(claim, "metadata"), "name");
    if (!names.insert(name).second) continue;
    Json volume = Json::object();
    volume["name"] = name;
    volume["persistentVolumeClaim"]["claimName"] = name;
    volumes.push_back(std::move(volume));
  }
  for (const auto& volume : member(member(member(spec, "template"), "spec"), "volumes")) {
    if (!names.contains(text_at(volume, "name"))) volumes.push_back(volume);
  }
  return volumes;
}

// The template is checked with the volumes that the pods will have, and without the host name that the controller
// replaces. The claims themselves are checked only on creation, because they cannot change.
Json with_claimed_volumes(const Json& object, bool is_update) {
  const auto& spec = member(object, "spec");
  if (!member(member(spec, "template"), "spec").is_object()) return nullptr;
  Json out = object;
  out["spec"]["template"]["spec"].erase("hostname");
  out["spec"]["template"]["spec"].erase("subdomain");
  out["spec"]["template"]["spec"]["volumes"] = volumes_of(spec);
  if (is_update) out["spec"].erase("volumeClaimTemplates");
  if (member(out["spec"], "volumeClaimTemplates").is_array()) {
    for (auto& claim : out["spec"]["volumeClaimTemplates"]) {
      if (claim.is_object()) claim.erase("status");
    }
  }
  return out;
}

void validate_stateful_set_change(const Json& object, const Json& old, FieldErrors& errors) {
  static constexpr std::array kFixed{"podManagementPolicy", "selector", "serviceName", "volumeClaimTemplates"};
  const auto& spec = member(object, "spec");
  const auto& before = member(old, "spec");
  if (std::ranges::all_of(kFixed, [&](const char* name) { return member(spec, name) == member(before, name); })) return;
  errors.push_back(api::field::forbidden(
      "spec",
      "updates to statefulset spec for fields other than 'replicas', 'ordinals', 'template', 'updateStrategy', "
      "'revisionHistoryLimit', 'persistentVolumeClaimRetentionPolicy' and 'minReadySeconds' are forbidden"));
}

void warn_of_history_limit(const Json& spec, Warnings& out) {
  if (number_at(spec, "revisionHistoryLimit") >= 0) return;
  out.emplace_back(
      "spec.revisionHistoryLimit: a negative value retains all historical revisions; a value >= 0 is recommended");
}

// `inside` is what Kubernetes adds to the path of a claim.
Warnings warn_of_stateful_set(const Json& object, const char* inside) {
  auto out = warn_of_pod_template(object);
  const auto& claims = member(member(object, "spec"), "volumeClaimTemplates");
  for (std::size_t i = 0; i < claims.size(); ++i) {
    warn_of_claim_spec(member(claims[i], "spec"), indexed("spec.volumeClaimTemplates", i) + inside, out);
  }
  warn_of_history_limit(member(object, "spec"), out);
  return out;
}

}  // namespace

void check_stateful_set_update(const api::FieldValue& strategy, api::Findings& findings) {
  const auto& type = text_at(*strategy.value, "type");
  if (type == "RollingUpdate" || type == "OnDelete") return;
  findings.errors.push_back(invalid_struct(strategy.path(), "apps/v1.StatefulSetUpdateStrategy", *strategy.value,
                                           "must be 'RollingUpdate' or 'OnDelete'"));
}

void check_revision_data(const api::FieldValue& data, api::Findings& findings) {
  if (data.value->is_object()) return;
  findings.errors.push_back(api::field::required(
      data.path(), data.value->is_null() ? "data is mandatory" : "data must be a valid JSON object"));
}

const Strategy& controller_revision_strategy() {
  static const Strategy kStrategy{.resource = "controllerrevisions.apps", .rechecks_metadata = true};
  return kStrategy;
}

const Strategy& stateful_set_strategy() {
  static const Strategy kStrategy{
      .resource = "statefulsets.apps",
      .check_name = api::check_dns1123_label,
      .set_defaults = set_stateful_set_defaults,
      .validated_form = with_claimed_volumes,
      .validate_update = validate_stateful_set_change,
      .validate_status_update = check_collision_count,
      .warnings_on_create = [](const Json& object) { return warn_of_stateful_set(object, ""); },
      .warnings_on_update = [](const Json& object) { return warn_of_stateful_set(object, ".Spec"); },
      .has_generation = true,
  };
  return kStrategy;
}

}  // namespace kubeloop::apiserver
