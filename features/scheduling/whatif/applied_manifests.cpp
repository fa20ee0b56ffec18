// Makes manifests fit an imported cluster, whose objects have lost most fields. Declared in whatif.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "apiserver/admission/pod-security/known_version.hpp"
#include "apiserver/admission/pod-security/standards.hpp"
#include "apiserver/kinds/strategies/services/service_ranges.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "features/manifests/install/installation.hpp"
#include "features/scheduling/import/immutable_fields.hpp"
#include "features/scheduling/import/imported_pods.hpp"
#include "features/scheduling/import/kept_fields.hpp"
#include "features/scheduling/whatif/whatif.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/evidence.hpp"
#include "scenario-runner/views/questions/explain.hpp"
#include "scheduler/framework/pod_index.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

// A misspelt kind or field would make the answer better than the truth. "" if there is none.
std::string misspelling_in(const json& manifest, KubernetesRelease release) {
  if (is_custom_object(manifest)) return "";
  const std::string& name = apiserver::text_at(manifest, "kind");
  const auto* kind = kind_in_release(name, release);
  if (kind == nullptr && kind_in_release(name, kNewestRelease) != nullptr)
    return fmt::format("there is no kind \"{}\" in Kubernetes {}; see --kubernetes-version", name, release.text());
  if (kind == nullptr) return "there is no kind \"" + name + "\"";
  if (manifest["apiVersion"] != kind->api_version())
    return manifest["apiVersion"] == "autoscaling/v1" ? "" : name + " needs the apiVersion " + kind->api_version();
  const auto decoded = api::decode_document(*api::Schema::of(release), *kind, manifest);
  if (!decoded) return decoded.error().message();
  if (decoded->warnings.empty()) return "";
  return fmt::format("{} {}: {}", name, apiserver::text_at(manifest["metadata"], "name"), decoded->warnings.front());
}

bool has_image_volume(const json& workload) {
  const json& volumes = *Part(workload)["spec"]["template"]["spec"]["volumes"];
  return std::ranges::any_of(volumes, [](const json& volume) { return volume.contains("image"); });
}

// Whether a part of a custom object looks as if its operator made pods from it.
bool tells_of_pods(const json& value) {
  static const std::set<std::string> kSigns = {
      "containers", "replicas",    "replicaCount", "minReplicaCount", "instances", "numberOfInstances",
      "image",      "imageName",   "workloadRef",  "scaleTargetRef",  "nodeSets",  "podTemplate",
      "chart",      "tolerations", "chartRef",     "sourceRef",       "repoURL"};
  if (!value.is_structured()) return false;
  const Part part(value);
  if (part["resources"]["requests"] || part["resources"]["limits"] || (*part["members"]).is_number()) return true;
  return std::ranges::any_of(value.items(),
                             [](const auto& one) { return kSigns.contains(one.key()) || tells_of_pods(one.value()); });
}

std::string errand_name(const json& manifest) {
  return dump_kind(manifest) + " " + names_in_dump(manifest);
}

class Releases {
 public:
  Releases(Dump& dump, WhatIfAnswer& answer) : dump_(dump), notes_(answer.notes), unknowns_(answer.unknowns) {
    for (json& object : dump.objects) {
      live_[dump_key(object)] = &object;
      if (dump_kind(object) == "CronJob") add_errand(object, false);
      if (dump_kind(object) != "Service") continue;
      for (const auto mark : split(annotation_of(object, kImmutableAnnotation), ' '))
        holders_[std::string(mark)] = errand_name(object);
    }
    prepared_.errands_before = prepared_.errands_after;
  }

  void add(const json& manifest) {
    const std::string kind = dump_kind(manifest);
    if (is_custom_object(manifest)) return note_custom_object(manifest);
    if (kind.contains("Admission") || kind.contains("Webhook") || kind == "NetworkPolicy")
      notes_.push_back(fmt::format("the effect of the {} {}", kind, Part(manifest).name()));
    if (is_definition(manifest)) return;
    if (is_left_out(manifest)) return;
    if (kind == "Namespace") namespaces_.insert(Part(manifest).name());
    if (const std::string& space = Part(manifest).space(); !live_.contains("Namespace//" + space)) {
      add_missing(made_, "v1", "Namespace", space, nullptr);
      if (namespaces_.insert(space).second)
        notes_.push_back("whether the namespace " + space + " exists: the dump lacks it");
    }
    const bool is_imported = kept_.find(kind) != nullptr;
    if (!is_imported || ((kind == "Pod" || kind == "PersistentVolume") && live_.contains(dump_key(manifest))))
      unchecked_kinds_.insert(kind);
    if (!is_imported) {
      prepared_.releases.push_back({.written = manifest, .reduced = json::object(), .is_dry = true});
      return;
    }
    Release release{manifest, reduced(manifest)};
    if (kind == "CronJob" || is_hook(manifest)) {
      add_errand(release.reduced, kind != "CronJob");
      release.is_dry = true;
      prepared_.releases.push_back(std::move(release));
      return;
    }
    const auto found = live_.find(dump_key(manifest));
    json* live = found == live_.end() ? make_missing_owner(release.reduced) : found->second;
    if (live != nullptr && (kind.starts_with("PersistentVolume") || kind == "ResourceClaim")) {
      json merged = (*live)["spec"];
      merged.merge_patch(release.reduced["spec"]);
      if (merged == (*live)["spec"]) return;
      note("the change of", manifest, "it stays as it is");
      release.is_dry = true;
      if (kind == "PersistentVolumeClaim") prepared_.releases.push_back(std::move(release));
      return;
    }
    if (kind == "Job" && live != nullptr) return note("the manifest of", manifest, "it exists, and does not run again");
    const Part spec = Part(manifest)["spec"];
    if (live != nullptr && kind == "Service" && (!spec["selector"] || *spec["type"] == "ExternalName"))
      note("the endpoints of", manifest, "it no longer selects pods");
    if (live != nullptr && kind == "StatefulSet") compare_claim_templates(release, *live);
    release.rolls_out =
        has_rollouts(kind) && (live == nullptr || changes_template(release, *live) || has_two_revisions(*live));
    if (has_rollouts(kind) && !release.rolls_out && has_image_volume(release.reduced) && !has_image_volume(*live))
      unknowns_.push_back(errand_name(manifest) + ": the import lacks its image volumes; import again from a dump");
    if (release.rolls_out && live != nullptr) note_rollout_gaps(release, *live);
    if (release.rolls_out) note_awaited_controllers(manifest);
    if (live != nullptr && kind != "Pod" && kind != "Node") note_last_manifest(*live);
    complete(release);
    prepared_.releases.push_back(std::move(release));
  }

  // Fails as the API server would, if the manifest changes an immutable field that is not imported.
  Result<void> check_immutable_fields(const json& manifest) {
    const std::string kind = dump_kind(manifest);
    if (!has_immutable_digests(kind) || is_hook(manifest)) return {};
    const auto live = live_.find(dump_key(manifest));
    if (live == live_.end()) {
      const auto is_job = [](const auto& entry) { return entry.first.starts_with("Job/"); };
      if (kind == "Job" && std::ranges::none_of(live_, is_job))
        note("an existing", manifest, "the dump has no Jobs, and a new template would be rejected");
      if (kind == "Service" && !Part(manifest)["spec"]["selector"])
        note("an existing", manifest, "Services without a selector are not imported");
      return {};
    }
    const ImmutableChanges changes = immutable_changes(*live->second, manifest);
    if (!changes.certain.empty()) {
      return failure(400, "BadRequest",
                     fmt::format("--apply: {} is invalid: {}: field is immutable, and has another value in the dump",
                                 errand_name(manifest), changes.certain.back()));
    }
    for (const std::string& path : changes.possible) {
      unknowns_.push_back(fmt::format("{}: its immutable {} differs from the dump's, perhaps only by admission",
                                      errand_name(manifest), path));
    }
    if (!changes.unknown.empty()) {
      note(fmt::format("a change of {} in", fmt::join(changes.unknown, ", ")), manifest,
           "it is immutable, and this import cannot tell one");
    }
    return {};
  }

  // Fails as the API server would, if another Service has the cluster IP or a node port of the manifest.
  Result<void> take_addresses(const json& manifest) {
    const apiserver::ServiceRanges usual;
    if (dump_kind(manifest) != "Service") return {};
    const std::string name = errand_name(manifest);
    const auto wanted = exclusive_addresses(manifest);
    for (const auto& [mark, address] : wanted) {
      const auto [holder, is_new] = holders_.emplace(mark, name);
      const std::string what = (address.is_number() ? "the node port " : "the cluster IP ") + Part(address).shown();
      if (const std::string& other = holder->second; other != name) {
        return failure(400, "BadRequest",
                       fmt::format("--apply: {} is invalid: {} is already allocated to {}", name, what, other));
      }
      if (!is_new) continue;
      if (!address.is_number()) {
        note(what + " of", manifest, "the dump does not have the range for Services");
      } else if (address < usual.first_port || address > usual.last_port) {
        unknowns_.push_back(fmt::format("{}: {} is outside of the default range", name, what));
      }
    }
    const Part spec = Part(manifest)["spec"];
    const bool has_node_ports = *spec["type"] == "NodePort" || *spec["type"] == "LoadBalancer";
    const auto is_unnamed = [](const Part& port) { return port["nodePort"].number() == 0; };
    if (has_node_ports && std::ranges::any_of(spec["ports"].items(), is_unnamed)) return {};  // it keeps what it has
    std::erase_if(holders_, [&](const auto& entry) {
      return entry.second == name && entry.first.starts_with(kNodePortMark) && !wanted.contains(entry.first);
    });
    return {};
  }

  PreparedManifests finish() {
    for (const Release& release : prepared_.releases) check_pod_security(release);
    if (!unchecked_kinds_.empty()) {
      notes_.push_back(fmt::format("changes of immutable fields in a {}: run `kubectl apply --dry-run=server`",
                                   fmt::join(unchecked_kinds_, ", ")));
    }
    for (auto& [key, object] : made_) dump_.objects.push_back(std::move(object));
    std::ranges::stable_sort(prepared_.releases, {}, [](const Release& one) { return install_phase(one.written); });
    return std::move(prepared_);
  }

 private:
  static bool is_hook(const json& manifest) {
    return (dump_kind(manifest) == "Job" || dump_kind(manifest) == "Pod") &&
           !annotation_of(manifest, "helm.sh/hook").empty();
  }

  void add_errand(const json& manifest, bool is_hook) {
    prepared_.errands_after.erase(errand_name(manifest));
    if (*Part(manifest)["spec"]["suspend"] == true) return;
    prepared_.errands_after[errand_name(manifest)] = {manifest, is_hook};
    if (pod_like(manifest).dump().contains(R"("resourceClaims")"))
      note("the devices of", manifest, "it gets no claims");
  }

  void note_awaited_controllers(const json& manifest) {
    const std::string pod = pod_like(manifest).dump();
    if (pod.contains(R"("readinessGates")")) note("the readiness gates of", manifest, "they count as fulfilled");
    if (pod.contains(R"("podCertificate")")) note("the pod certificates of", manifest, "they count as issued");
  }

  // As the release leaves it.
  [[nodiscard]] std::string namespace_label(const std::string& space, const std::string& key) const {
    for (const Release& release : prepared_.releases) {
      const Part one(release.written);
      if (one.kind() == "Namespace" && one.name() == space && one["metadata"]["labels"][key])
        return one["metadata"]["labels"][key].text();
    }
    const auto live = live_.find("Namespace//" + space);
    return live == live_.end() ? "" : Part(*live->second)["metadata"]["labels"][key].text();
  }

  // The simulated pods have lost their security contexts, so admission cannot judge them.
  void check_pod_security(const Release& release) {
    namespace standards = apiserver::pod_security;
    const json& manifest = release.written;
    const json pod = pod_like(manifest);
    const bool makes_pods = release.rolls_out || release.is_dry || !live_.contains(dump_key(manifest));
    if (pod.is_null() || !makes_pods) return;
    const std::string space = Part(manifest).space();
    const auto level = standards::parse_level(namespace_label(space, "pod-security.kubernetes.io/enforce"));
    if (!level) return;
    const auto version = standards::parse_version(namespace_label(space, "pod-security.kubernetes.io/enforce-version"));
    const standards::Standard standard{*level, version.value_or(standards::kLatest)};
    const api::FeatureGates gates(dump_.header.release);
    const auto violations = standards::find_violations(pod, standards::as_known_to(gates, standard));
    if (violations.empty()) return;
    unknowns_.push_back(
        fmt::format("{}: its pods are rejected, unless they are mutated or exempt: they violate PodSecurity \"{}\": {}",
                    errand_name(manifest), standard.text(), standards::list_reasons(violations)));
  }

  void note_custom_object(const json& manifest) {
    const auto live = live_.find(dump_key(manifest));
    if (live != live_.end() && *Part(*live->second)["spec"] == *Part(manifest)["spec"]) return;
    const std::string what = fmt::format("{} {}", dump_kind(manifest), names_in_dump(manifest));
    if (tells_of_pods(*Part(manifest)["spec"]) || Part(manifest).kind().ends_with("Cluster")) {
      unknowns_.push_back(what + ": its controller does not run here");
    } else {
      notes_.push_back(fmt::format("the pods, if any, of the {} {}", dump_kind(manifest), Part(manifest).name()));
    }
  }

  // The import has lost parts of them. If those have changed, a mark makes the API server refuse that.
  void compare_claim_templates(Release& release, const json& live) {
    const std::string wanted = claim_templates_digest(release.written),
                      &digests = annotation_of(live, kDigestsAnnotation);
    if (wanted.empty() || digests.contains(wanted)) return;
    if (digests.contains(kClaimsDigestPrefix)) {
      release.reduced["spec"]["volumeClaimTemplates"][0]["metadata"]["annotations"]["kubeloop.dev/changed"] = "true";
    } else if (Part(live)["spec"]["volumeClaimTemplates"]) {
      note("a change of labels or annotations in the claim templates of", live, "this import cannot tell one");
    }
  }

  [[nodiscard]] json reduced(json manifest) const {
    const std::string kind = dump_kind(manifest);
    const api::KindInfo& info = *kind_in_release(kind, dump_.header.release);
    manifest["apiVersion"] = info.api_version();
    if (kind == "Job") {
      kept_.find("Deployment")->find("spec")->find("template")->prune(manifest["spec"]["template"]);
      manifest["spec"].erase("activeDeadlineSeconds");  // its pods never end here
      // An evicted pod has not done its work.
      manifest["spec"]["template"]["metadata"]["annotations"]["kubeloop.dev/stop"] = "1s exit 143";
    } else {
      kept_.find(kind)->prune(manifest);
    }
    if (auto decoded = api::decode_document(*api::Schema::of(dump_.header.release), info, manifest))
      manifest = std::move(decoded->object);
    for (const char* field : {"ownerReferences", "creationTimestamp", "resourceVersion"})
      manifest["metadata"].erase(field);
    if (kind != "Node") manifest.erase("status");
    if (kind == "Pod") drop_plain_parts(manifest);
    if (kind == "CronJob") drop_plain_parts(manifest["spec"]["jobTemplate"]["spec"]["template"]);
    if (Part(manifest)["spec"]["template"]) drop_plain_parts(manifest["spec"]["template"]);
    return manifest;
  }

  void note(std::string_view what, const json& manifest, std::string_view why) {
    notes_.push_back(fmt::format("{} {} {}: {}", what, dump_kind(manifest), names_in_dump(manifest), why));
  }

  [[nodiscard]] std::vector<json*> pods_beside(const json& object) const {
    const std::string prefix = "Pod/" + Part(object).space() + "/";
    std::vector<json*> pods;
    for (auto one = live_.lower_bound(prefix); one != live_.end() && one->first.starts_with(prefix); ++one)
      pods.push_back(one->second);
    return pods;
  }

  bool is_left_out(const json& manifest) {
    const Part one(manifest);
    if (one["metadata"]["labels"]["pod-security.kubernetes.io/enforce"])
      notes_.push_back("Pod Security admission in the namespace " + one.name());
    if (one.kind() != "Job" && one.kind() != "Pod") return false;
    const auto is_its = [&one](const json* pod) {
      return annotation_of(*pod, kStandInAnnotation) == one.kind() + "/" + one.name();
    };
    const std::string& hook = annotation_of(manifest, "helm.sh/hook");
    if (hook.empty() ? std::ranges::none_of(pods_beside(manifest), is_its)
                     : hook.contains("install") || hook.contains("upgrade"))
      return false;
    note("the manifest of", manifest,
         hook.empty() ? "it runs already" : "it is a Helm hook that an upgrade does not run");
    return true;
  }

  // Then the rollout of a StatefulSet or DaemonSet is under way, which an import forgets.
  [[nodiscard]] bool has_two_revisions(const json& live) const {
    std::set<std::string> revisions;
    for (const json* pod : pods_beside(live)) {
      const Part metadata = Part(*pod)["metadata"], owner = metadata["ownerReferences"].find("kind", Part(live).kind());
      if (owner["name"].text() == Part(live).name())
        revisions.insert(metadata["labels"]["controller-revision-hash"].text());
    }
    return revisions.size() > 1;
  }

  void note_rollout_gaps(const Release& release, const json& live) {
    const Part spec = Part(release.written)["spec"];
    if (*spec["updateStrategy"]["type"] == "OnDelete")
      note("the new template of", live, "with OnDelete, nothing rolls out");
    if (spec["updateStrategy"]["rollingUpdate"]["partition"].number() > 0)
      note("the new template of", live, "the pods below its partition do not get it");
    for (const char* field : {"nodeSelector", "affinity", "tolerations", "topologySpreadConstraints"}) {
      if (annotation_of(live, kAppliedAnnotation).empty() && Part(live)["spec"]["template"]["spec"][field] &&
          !spec["template"]["spec"][field])
        note(fmt::format("whether {} really goes from", field), live, "it would stay if it was patched in");
    }
  }

  static void complete(Release& release) {
    json& object = release.reduced;
    complete_spec(object);
    const Part one(object);
    if (one.kind() == "Pod") describe_containers(object);
    if (one["spec"]["claimRef"]) object["spec"]["claimRef"].erase("uid");
    if (one["metadata"]["labels"]) object["metadata"]["labels"].erase("pod-security.kubernetes.io/enforce");
    if (!release.rolls_out) return;
    object["spec"]["template"]["metadata"]["annotations"][kDigestsAnnotation] = template_digest(release.written);
    if (one.kind() == "Deployment") return;
    json& strategy = object["spec"]["updateStrategy"] = *Part(release.written)["spec"]["updateStrategy"];
    strategy.emplace("type", "RollingUpdate");
  }

  bool changes_template(const Release& release, const json& live) {
    const std::string& digests = annotation_of(live, kDigestsAnnotation);
    if (!digests.empty()) return !digests.contains(template_digest(release.written));
    if (template_digest(live) != template_digest(release.reduced)) return true;
    notes_.push_back(
        fmt::format("a rollout of {} {} for a change in env, command or the like: this import cannot tell one",
                    dump_kind(live), names_in_dump(live)));
    return false;
  }

  // Helm and server-side apply leave no annotation, and also remove what the manifest no longer has.
  static void note_last_manifest(json& live) {
    if (!live.contains("spec")) return;
    json last = {{"spec", live["spec"]}};
    last["spec"].erase("replicas");
    const std::string known = annotation_of(live, kAppliedAnnotation);
    live["metadata"]["annotations"][api::kLastApplied] = known.empty() ? last.dump() : known;
  }

  // For a dump that has the pods of the workload, but not the workload itself. It will adopt them.
  json* make_missing_owner(const json& manifest) {
    const Part wanted(manifest);
    if (wanted.kind() != "Deployment" && wanted.kind() != "StatefulSet") return nullptr;
    const bool is_deployment = wanted.kind() == "Deployment";
    const auto selector = api::view_of<api::SelectorSpec>(*wanted["spec"]["selector"]);
    int replicas = 0;
    for (json* one : pods_beside(manifest)) {
      json& pod = *one;
      const Part reference = Part(pod)["metadata"]["ownerReferences"]["0"];
      const std::string owner = reference ? reference["kind"].text() + "/" + reference["name"].text()
                                          : annotation_of(pod, kStandInAnnotation);
      const bool is_its = is_deployment ? owner.substr(0, owner.rfind('-')) == "ReplicaSet/" + wanted.name()
                                        : owner == "StatefulSet/" + wanted.name();
      if (!is_its || !scheduler::selects(selector, pod["metadata"].value("labels", api::StringMap()))) continue;
      ++replicas;
      if (reference) continue;
      pod["metadata"]["annotations"].erase(kStandInAnnotation);
      if (is_deployment) count_in_replica_set(owner.substr(owner.find('/') + 1), pod);
    }
    if (replicas == 0) return nullptr;
    json& owner = made_[dump_key(manifest)] = manifest;
    owner["metadata"]["annotations"][kDigestsAnnotation] = "unknown";
    owner["spec"]["replicas"] = replicas;
    if (is_deployment) owner["spec"]["paused"] = true;
    notes_.push_back(fmt::format("whether {} {} changes at all: the dump has only its pods", wanted.kind(),
                                 names_in_dump(manifest)));
    return &owner;
  }

  void count_in_replica_set(const std::string& name, json& pod) {
    json& labels = pod["metadata"]["labels"];
    labels.emplace("pod-template-hash", "imported");
    const std::string& space = Part(pod).space();
    const json spec = {{"selector", {{"matchLabels", labels}}}, {"template", stand_in_template(pod)["template"]}};
    add_missing(made_, "apps/v1", "ReplicaSet", name,
                {{"metadata", {{"namespace", space}, {"labels", labels}}}, {"spec", spec}});
    json& made = made_[fmt::format("ReplicaSet/{}/{}", space, name)]["spec"];
    made["replicas"] = made.value("replicas", 0) + 1;
  }

  Dump& dump_;
  std::vector<std::string>&notes_, &unknowns_;
  KeptFields kept_ = kept_fields_with(dump_.header.kept_annotations);
  std::map<std::string, json*> live_;  // by dump_key()
  DumpIndex made_;
  std::set<std::string> namespaces_ = {"", "default"};  // that need no note
  std::set<std::string> unchecked_kinds_;               // whose objects cannot be compared with existing ones
  api::StringMap holders_;                              // Services, by the keys of exclusive_addresses()
  PreparedManifests prepared_;
};

}  // namespace

Result<PreparedManifests> prepare_manifests(Dump& dump, const WhatIfQuestion& question, WhatIfAnswer& answer) {
  if (dump.header.is_redacted && !question.manifests.empty())
    answer.notes.emplace_back("updates of existing objects: the import is redacted, so their names differ");
  Releases releases(dump, answer);
  for (json manifest : question.manifests) {
    std::string mistake = misspelling_in(manifest, dump.header.release);
    const std::string &given = question.namespace_, own = Part(manifest).space();
    if (!given.empty() && !own.empty() && own != given)
      mistake = fmt::format("{} {} is not in the namespace {}", dump_kind(manifest), names_in_dump(manifest), given);
    if (!mistake.empty()) return failure(400, "BadRequest", "--apply: " + mistake);
    if (own.empty()) manifest["metadata"]["namespace"] = given.empty() ? "default" : given;
    if (!is_custom_object(manifest) && !kind_in_release(dump_kind(manifest), dump.header.release)->is_namespaced)
      manifest["metadata"].erase("namespace");
    if (auto checked = releases.check_immutable_fields(manifest); !checked) return failure(checked.error());
    if (auto taken = releases.take_addresses(manifest); !taken) return failure(taken.error());
    releases.add(manifest);
  }
  return releases.finish();
}

}  // namespace kubeloop::simulator
