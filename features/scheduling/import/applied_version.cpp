// Keeps what `kubectl apply` would compare a manifest with, although most fields are not imported. Declared in
// import.hpp.
#include "apiserver/kinds/endpoint.hpp"
#include "clusters/spec/object_reference.hpp"
#include "features/scheduling/import/immutable_fields.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/import/kept_fields.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/apply_patch.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::simulator {

using nlohmann::json;

constexpr std::size_t kDigestDigits = 6;  // too few to single out a password among many guesses

std::string short_digest(const json& value) {
  return crypto::sha256_hex(api::json_text(value)).substr(0, kDigestDigits);
}

bool has_rollouts(std::string_view kind) {
  return kind == "Deployment" || kind == "StatefulSet" || kind == "DaemonSet";
}

std::string template_digest(json workload) {
  const api::KindInfo& kind = *find_served_kind(dump_kind(workload));
  auto decoded = api::decode_document(api::Schema::builtin(), kind, std::move(workload));
  if (!decoded) return "";
  api::apply_defaults(*kind.type, decoded->object);
  const auto endpoint = apiserver::find_endpoint(api::Schema::builtin(), kind.group, kind.version, kind.plural);
  if (endpoint && endpoint->strategy->set_defaults != nullptr) endpoint->strategy->set_defaults(decoded->object);
  json& pod = decoded->object["spec"]["template"];
  if (pod["spec"].contains("serviceAccountName")) pod["spec"].erase("serviceAccount");  // an alias
  pod["metadata"]["creationTimestamp"] = nullptr;
  if (pod["metadata"]["annotations"].empty()) pod["metadata"].erase("annotations");
  // A change of these lets a rollout go on that they have held back.
  json& strategy = decoded->object["spec"]["updateStrategy"];
  pod["held"] = json::array({strategy["type"], std::max(strategy["rollingUpdate"]["partition"], json(0))});
  return short_digest(pod);
}

std::string claim_templates_digest(const json& workload) {
  using api::member_of;
  json parts;
  for (const json& claim : member_of(member_of(workload, "spec"), "volumeClaimTemplates")) {
    for (const char* map : {"labels", "annotations"}) {
      const json& entries = member_of(member_of(claim, "metadata"), map);
      parts.push_back(entries.empty() ? json() : entries);
    }
    for (const char* source : {"dataSource", "dataSourceRef"})
      parts.push_back(api::text_at(member_of(member_of(claim, "spec"), source), "name"));
  }
  return parts.empty() ? "" : kClaimsDigestPrefix + short_digest(parts);
}

void note_applied_version(json& workload, const KeptFields& kept) {
  std::string digests = template_digest(workload);
  if (digests.empty() || !annotation_of(workload, kDigestsAnnotation).empty()) return;
  json last = api::parse_json(annotation_of(workload, api::kLastApplied)).value_or(json());
  if (dump_kind(last) == dump_kind(workload) && !template_digest(last).empty()) {
    const auto again = api::apply_strategic_merge(workload, last, *find_served_kind(dump_kind(last))->type);
    if (again && template_digest(*again) == digests) digests += " " + template_digest(last);
    kept.prune(last);
    workload["metadata"]["annotations"][kAppliedAnnotation] = api::json_text(json{{"spec", last["spec"]}});
  }
  constexpr const char* kRestarted = "kubectl.kubernetes.io/restartedAt";
  if (!annotation_of(api::member_of(workload["spec"], "template"), kRestarted).empty()) {
    workload["spec"]["template"]["metadata"]["annotations"].erase(kRestarted);
    digests += " " + template_digest(workload);
  }
  if (const std::string claims = claim_templates_digest(workload); !claims.empty()) digests += " " + claims;
  workload["metadata"]["annotations"][kDigestsAnnotation] = digests;
  const std::string protection = annotation_of(api::member_of(workload["spec"], "template"), kDoNotDisruptAnnotation);
  if (!protection.empty()) workload["metadata"]["annotations"][kProtectsPodsAnnotation] = protection;
}

void forget_applied_version(json& object) {
  if (annotation_of(object, kDigestsAnnotation).empty() && annotation_of(object, kImmutableAnnotation).empty()) return;
  json& metadata = object["metadata"];
  for (const char* name : {kDigestsAnnotation, kAppliedAnnotation, kImmutableAnnotation})
    metadata["annotations"].erase(name);
  if (metadata["annotations"].empty()) metadata.erase("annotations");
}

}  // namespace kubeloop::simulator
