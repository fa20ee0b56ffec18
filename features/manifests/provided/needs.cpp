// Compares the references of manifests with what exists.
#include "features/manifests/provided/needs.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <tuple>
#include <utility>

#include "clusters/spec/component_options.hpp"
#include "clusters/spec/object_reference.hpp"
#include "features/manifests/provided/references.hpp"
#include "features/manifests/provided/stand_ins.hpp"
#include "kubelet-sim/kubelet/node/node_pods.hpp"
#include "libs/api/volume_rules.hpp"
#include "libs/os/images/mistakes.hpp"
#include "scenario-runner/language/assumed_secrets.hpp"
#include "scenario-runner/language/did_you_mean.hpp"

namespace kubeloop::simulator {
namespace {

using diagnosis::Part;
using nlohmann::json;

// What every cluster has, as "KIND NAMESPACE NAME". The namespace * stands for all.
constexpr std::string_view kBuiltInObjects[] = {"Namespace  default",
                                                "Namespace  kube-system",
                                                "Namespace  kube-public",
                                                "Namespace  kube-node-lease",
                                                "ServiceAccount * default",
                                                "ConfigMap * kube-root-ca.crt",
                                                "ConfigMap kube-system extension-apiserver-authentication",
                                                "Service default kubernetes",
                                                "Service kube-system kube-dns",
                                                "StorageClass  standard",
                                                "PriorityClass  system-cluster-critical",
                                                "PriorityClass  system-node-critical"};

class ExistingObjects {
 public:
  struct Entry {
    std::set<std::string> details{};  // its keys or ports
    bool can_grow = false;            // it is declared with a list of them, to which more can be added
    bool is_of_manifests = false;
  };

  ExistingObjects() {
    for (const std::string_view line : kBuiltInObjects) {
      const auto words = split(line, ' ');
      entries_[std::string(words[0])][{std::string(words[1]), std::string(words[2])}];
    }
  }

  void add(const json& object, bool is_of_manifests) {
    const Part part(object);
    if (const auto secret = declared_secret(object))
      entries_["Secret"][{secret->namespace_, secret->name}].is_of_manifests = is_of_manifests;
    if (!target_of(object)) return;
    const Part annotations = part["metadata"]["annotations"];
    const std::string& mark = annotations[api::kAssumed].text();
    // A Secret that SOPS has encrypted has assumed values too, but no declaration could add a key to it.
    Entry entry{.can_grow = !is_of_manifests && (mark == kAssumedValues || mark == kAssumedPorts),
                .is_of_manifests = is_of_manifests};
    for (const Part& key : part["data"].items()) entry.details.insert(key.key());
    for (const Part& port : part["spec"]["ports"].items()) entry.details.insert(port["port"].shown());
    entries_[part.kind()][{part.space(), part.name()}] = std::move(entry);
    for (const WrittenClaim& claim : claims_of_manifest(part))
      entries_["PersistentVolumeClaim"][{part.space(), claim.name}];
    for (const DeclarableKind& kind : declarable_kinds()) {
      if (kind.node_annotation == nullptr) continue;
      for (const auto name : split(annotations[kind.node_annotation].text(), ',')) add_name(kind.kind, name);
    }
  }

  void add_name(std::string_view kind, std::string_view name) { entries_[std::string(kind)][{"", std::string(name)}]; }

  const Entry* find(const Declaration& named) {
    const auto& of_kind = entries_[named.kind];
    auto found = of_kind.find({named.namespace_, named.name});
    if (found == of_kind.end()) found = of_kind.find({"*", named.name});
    return found == of_kind.end() ? nullptr : &found->second;
  }

  // Sets the doubt of a missing object.
  void compare_name(Need& need) {
    std::vector<std::string> neighbours;
    for (const auto& [place, entry] : entries_[need.kind]) {
      const auto& [space, name] = place;
      if (space == need.namespace_ || space == "*") neighbours.push_back(name);
      if (entry.is_of_manifests && name == need.name)
        need.doubt = fmt::format("the manifests have it in the namespace {}", space);
      // Kustomize appends a hash of ten characters, and adapts only the references that it knows.
      constexpr std::size_t kHashLetters = 10;
      if (entry.is_of_manifests && (need.kind == "Secret" || need.kind == "ConfigMap") && space == need.namespace_ &&
          name.starts_with(need.name + "-") && name.size() == need.name.size() + 1 + kHashLetters &&
          name.find_first_not_of("2456789bcdfghkmt", need.name.size() + 1) == std::string::npos)
        need.doubt = fmt::format("did you mean {}?", name);
    }
    if (need.doubt.empty()) need.doubt = typo_doubt(need.name, neighbours);
  }

 private:
  std::map<std::string, std::map<std::pair<std::string, std::string>, Entry>> entries_;  // by kind, namespace and name
};

Need need_for(const NamedByManifest& named) {
  return {.kind = named.kind,
          .namespace_ = named.namespace_,
          .name = named.name,
          .details = named.details,
          .is_open = named.is_open,
          .users = {named.user},
          .doubt = declaration_error(named)};
}

// Nothing if the reference is satisfied, or if no declaration could mend it.
std::optional<Need> unmet_reference(const NamedByManifest& named, ExistingObjects& existing) {
  Need need = need_for(named);
  const auto* entry = existing.find(named);
  if (entry == nullptr) {
    if (need.doubt.empty()) existing.compare_name(need);
    return need;
  }
  if (!entry->can_grow || named.is_open || entry->details.contains(*named.details.begin())) return std::nullopt;
  if (need.doubt.empty())
    need.doubt = typo_doubt(*named.details.begin(), {entry->details.begin(), entry->details.end()});
  return need;
}

// What a PVC needs in order to be bound: its class, or a volume that somebody has made for it. Nothing if the
// manifests bring a free volume of that class, because then a mismatch is their own.
std::optional<NamedByManifest> storage_for(const WrittenClaim& claim, const Part& owner, const std::vector<json>& all) {
  const Part class_name = claim.spec["storageClassName"];
  if (claim.spec["volumeName"]) return std::nullopt;
  bool is_static = (class_name && class_name.text().empty()) || (claim.spec["selector"] && !class_name);
  for (const json& value : all) {
    const Part object(value);
    if (object.kind() == "StorageClass" && object.name() == class_name.text())
      is_static = object["provisioner"].text() == api::kNoProvisioner;
    if (object.kind() != "PersistentVolume" || object["spec"]["storageClassName"].text() != class_name.text()) continue;
    const auto names_it = [&](const json& other) { return Part(other)["spec"]["volumeName"].text() == object.name(); };
    const Part reserved = object["spec"]["claimRef"]["name"];
    if (reserved ? reserved.text() == claim.name : std::ranges::none_of(all, names_it)) return std::nullopt;
  }
  const Declaration needed = is_static ? Declaration{kVolumeForClaim, owner.space(), claim.name}
                                       : Declaration{"StorageClass", "", class_name.text()};
  if (needed.name.empty()) return std::nullopt;
  NamedByManifest named{needed, manifest_user_name(owner)};
  named.is_open = true;
  return named;
}

bool is_safe_sysctl(const std::string& name) {
  api::Pod pod;
  pod.spec.securityContext.emplace().sysctls.push_back({name, ""});
  const auto rejection = kubelet_sim::check_admission(pod, {}, api::Node(), kubelet_sim::NodeProfile().capacity);
  return !rejection || rejection->reason != "SysctlForbidden";
}

std::optional<Need> unpullable_image(const NamedByManifest& named, const Scenario& scenario) {
  const auto describes = [&](const auto& rule) { return kubelet_sim::matches_image(rule.image, named.name); };
  if (std::ranges::any_of(scenario.behaviours, describes) || !kubelet_sim::image_name_error(named.name).empty())
    return std::nullopt;
  const auto mistake = kubelet_sim::find_image_mistake(named.name);
  if (mistake.error == kubelet_sim::PullError::kNone) return std::nullopt;
  Need need = need_for(named);
  std::vector<std::string> known;
  for (const auto& image : kubelet_sim::known_images()) known.emplace_back(image.name);
  // An unknown name is taken for one of the team's own images; a wrong tag of a public image is a mistake.
  const bool is_own = kubelet_sim::find_image_mistake(named.name, true).error == kubelet_sim::PullError::kNone;
  need.doubt = is_own ? typo_doubt(kubelet_sim::short_image_name(named.name), known) : mistake.rule;
  return need;
}

Needs find_needs(const std::vector<json>& written, const std::vector<json>& present, const Scenario& scenario) {
  const std::vector<json> manifests = with_namespaces(written);
  std::vector<json> all = with_namespaces(present);
  ExistingObjects existing;
  for (const json& object : all) existing.add(object, false);
  for (const json& object : manifests) existing.add(object, true);
  all.insert(all.end(), manifests.begin(), manifests.end());
  auto references = references_of(manifests);
  for (const json& manifest : manifests) {
    if (!target_of(manifest)) continue;
    for (const WrittenClaim& claim : claims_of_manifest(Part(manifest))) {
      if (auto named = storage_for(claim, Part(manifest), all)) references.push_back(std::move(*named));
    }
  }
  const bool knows_nodes = scenario.state.path.empty();  // imported nodes are real
  const auto nodes = knows_nodes ? machines_of(scenario).nodes : std::vector<kubelet_sim::NodeProfile>();
  for (const auto& node : nodes) existing.add_name("Node", node.name);
  Needs found;
  for (const NamedByManifest& named : references) {
    const bool is_of_nodes = named.kind == "Node" || find_declarable_kind(named.kind)->node_annotation != nullptr;
    if (is_of_nodes && !knows_nodes) continue;
    if (named.kind == kDeclaredSysctl && is_safe_sysctl(named.name)) continue;
    auto need = named.kind == kDeclaredImage ? unpullable_image(named, scenario) : unmet_reference(named, existing);
    if (need) found.push_back(std::move(*need));
  }
  Needs merged;
  merge_needs(merged, found);
  return merged;
}

}  // namespace

std::string typo_doubt(const std::string& name, const std::vector<std::string>& known) {
  constexpr int kMostSlips = 2;
  const auto without_digits = [](std::string text) {
    std::erase_if(text, is_digit);
    return text;
  };
  const std::string near = did_you_mean(name, known);
  // gp2 and gp3 are both real.
  const bool is_slip =
      !near.empty() && edit_distance(name, near) <= kMostSlips && without_digits(name) != without_digits(near);
  return is_slip ? fmt::format("did you mean {}?", near) : "";
}

Needs needs_of(const Scenario& scenario) {
  std::vector<json> manifests;
  std::vector<json> present;
  for (const Step& step : scenario.steps) {
    const auto* apply = std::get_if<ApplyStep>(&step.action);
    if (apply == nullptr) continue;
    std::ranges::copy(apply->objects, std::back_inserter(apply->is_diagnosed ? manifests : present));
  }
  return find_needs(manifests, present, scenario);
}

void merge_needs(Needs& all, const Needs& more, const std::string& application) {
  const auto identity = [](const Need& need) { return std::tie(need.kind, need.namespace_, need.name, need.doubt); };
  for (const Need& need : more) {
    auto same = std::ranges::lower_bound(all, identity(need), {}, identity);
    if (same == all.end() || identity(*same) != identity(need)) {
      same = all.insert(same, need);
      same->users.clear();
    }
    same->details.insert(need.details.begin(), need.details.end());
    same->is_open = same->is_open || need.is_open;
    for (const std::string& user : need.users)
      same->users.insert(application.empty() ? user : fmt::format("{} in {}", user, application));
  }
}

}  // namespace kubeloop::simulator
