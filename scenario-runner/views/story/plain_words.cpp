// Puts actors, objects, changes, decisions and the kubelet's steps into plain words.
#include "scenario-runner/views/story/plain_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/kubelet_steps.hpp"
#include "libs/api/schema/schema.hpp"
#include "scenario-runner/views/story/field_changes.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr std::size_t kToldChanges = 2;  // of one write
constexpr std::size_t kToldNodes = 3;    // of those that are refused for one reason

std::int64_t integer_at(const json& object, std::string_view name) {
  const json& value = member_of(object, name);
  return value.is_number() ? value.get<std::int64_t>() : 0;
}

std::string counted_noun(std::int64_t count, std::string_view one, std::string_view many) {
  return fmt::format("{} {}", count, count == 1 ? one : many);
}

// "Deployment" for "deployments" or "deployment"; "" for a name that no kind has.
std::string kind_of_resource(std::string_view name) {
  for (const auto& kind : api::Schema::newest().kinds()) {
    if (kind->is_served && (kind->plural == name || kind->singular == name)) return kind->kind;
  }
  return "";
}

// --- Pods.

bool is_usual_wait(const std::string& reason) {
  return reason == "ContainerCreating" || reason == "PodInitializing";
}

std::string running_init_container(const json& status) {
  for (const auto& container : member_of(status, "initContainerStatuses")) {
    if (member_of(member_of(container, "state"), "running").is_object()) return api::text_at(container, "name");
  }
  return "";
}

std::map<std::string, const json*> conditions_by_type(const json& object) {
  std::map<std::string, const json*> conditions;
  for (const auto& condition : member_of(member_of(object, "status"), "conditions")) {
    conditions[api::text_at(condition, "type")] = &condition;
  }
  return conditions;
}

// --- Other objects.

// "Available is now True". A change of Ready stands for all the others.
std::vector<std::string> status_changes_in_words(const json& before, const json& after) {
  std::vector<std::string> changes;
  const std::string& phase = api::text_at(member_of(after, "status"), "phase");
  if (!phase.empty() && phase != api::text_at(member_of(before, "status"), "phase"))
    changes.push_back("it is " + phase);
  const auto earlier = conditions_by_type(before);
  for (const auto& [type, condition] : conditions_by_type(after)) {
    const std::string& status = api::text_at(*condition, "status");
    const std::string& reason = api::text_at(*condition, "reason");
    const auto known = earlier.find(type);
    const bool is_new = known == earlier.end();
    if (is_new ? status == "False" || type == "Progressing" : api::text_at(*known->second, "status") == status)
      continue;
    std::string change = fmt::format("{} is {}", type, status);
    if (!reason.empty()) change += " (" + reason + ")";
    if (type == "Ready") return {change};
    changes.push_back(std::move(change));
  }
  return changes;
}

std::vector<std::string> spec_changes_in_words(const json& before, const json& after) {
  auto phrases = change_phrases(before, after);
  std::erase_if(phrases, [](const std::string& phrase) {
    return phrase.starts_with("metadata.annotations") || phrase.starts_with("metadata.finalizers") ||
           phrase.starts_with("and ");
  });
  return phrases;
}

std::string first_changes(std::vector<std::string> changes) {
  const bool has_more = changes.size() > kToldChanges;
  if (has_more) changes.resize(kToldChanges);
  return fmt::format("{}{}", fmt::join(changes, "; "), has_more ? "; and more" : "");
}

// --- The scheduler.

// What the node has for which the plugin gives more points. For NodeResourcesFit that depends on its strategy.
std::string advantage_by(const std::string& plugin, const json& note) {
  static const std::map<std::string, std::string> kAdvantages = {
      {"LeastAllocated", "it is emptier"},
      {"MostAllocated", "it is fuller (MostAllocated)"},
      {"NodeResourcesBalancedAllocation", "its CPU and memory are used more evenly"},
      {"ImageLocality", "it has more of the images"},
      {"TaintToleration", "it has fewer PreferNoSchedule taints"},
      {"NodeAffinity", "the pod's node affinity prefers it"},
      {"InterPodAffinity", "the affinities between pods prefer it"},
      {"PodTopologySpread", "fewer similar pods run there"}};
  if (plugin == "NodeResourcesBalancedAllocation" && api::text_at(note, "balance") == "change") {
    return "the pod does more for its balance of CPU and memory";
  }
  const auto known = kAdvantages.find(plugin == "NodeResourcesFit" ? api::text_at(note, "strategy") : plugin);
  return known == kAdvantages.end() ? "the plugin " + plugin + " prefers it" : known->second;
}

// The plugin that gives the winner its largest lead over the other node; "" if none gives it any.
std::string deciding_plugin(const json& winner, const json& other) {
  auto points = [](const json& cell) { return integer_at(cell, "score") * integer_at(cell, "weight"); };
  std::string deciding;
  std::int64_t largest = 0;
  for (const auto& [plugin, cell] : member_of(winner, "plugins").items()) {
    const std::int64_t lead = points(cell) - points(member_of(member_of(other, "plugins"), plugin));
    if (lead <= largest) continue;
    largest = lead;
    deciding = plugin;
  }
  return deciding;
}

}  // namespace

std::string actor_in_words(std::string_view actor) {
  const auto slash = actor.find('/');
  const std::string_view component = actor.substr(0, slash);
  const std::string part(slash == std::string_view::npos ? "" : actor.substr(slash + 1));
  if (component == kScenarioActor) return "the user";
  if (component == "apiserver") return "the API server";
  if (component == "scheduler") return part == "cluster-autoscaler" ? "the cluster autoscaler" : "the scheduler";
  if (component == "kubelet-sim") return part.empty() ? "a kubelet" : "the kubelet of " + part;
  if (component != "controller-manager") return "the client " + std::string(actor);
  if (part.empty()) return "the controller manager";
  std::string words = part;
  std::ranges::replace(words, '-', ' ');
  if (part == "garbage-collector" || part == "autoscaler" || part == "storage-driver") return "the " + words;
  const std::string kind = kind_of_resource(part);
  return fmt::format("the {} controller", kind.empty() ? words : kind);
}

std::string short_name(const ObjectParts& object) {
  const bool is_plain = object.namespace_.empty() || object.namespace_ == "default";
  return is_plain ? object.name : object.namespace_ + "/" + object.name;
}

std::string object_in_words(const ObjectParts& object) {
  if (object.name.empty()) return object.resource + (object.namespace_.empty() ? "" : " in " + object.namespace_);
  if (!object.custom_kind.empty()) return fmt::format("the {} {}", object.custom_kind, short_name(object));
  std::string kind = kind_of_resource(object.resource);
  if (kind == "Pod" || kind == "Node" || kind == "Namespace") kind[0] = static_cast<char>(std::tolower(kind[0]));
  return fmt::format("the {} {}", kind.empty() ? object.resource : kind, short_name(object));
}

std::string container_trouble(const json& status, bool may_end) {
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const auto& container : member_of(status, list)) {
      const std::string& name = api::text_at(container, "name");
      const json& state = member_of(container, "state");
      const std::string& waits = api::text_at(member_of(state, "waiting"), "reason");
      if (!waits.empty() && !is_usual_wait(waits)) return fmt::format("{}: {}", name, waits);
      const json& end = member_of(state, "terminated");
      const bool should_run =
          std::string_view(list) == "containerStatuses" && api::text_at(status, "phase") == "Running";
      if (end.is_object() && integer_at(end, "exitCode") == 0 && should_run && !may_end) return name + " has ended";
      if (integer_at(end, "exitCode") == 0) continue;
      return fmt::format("{}: {}, exit code {}", name, api::text_at(end, "reason"), integer_at(end, "exitCode"));
    }
  }
  return "";
}

std::string pod_state_in_words(const json& pod) {
  const json& status = member_of(pod, "status");
  std::string state = api::text_at(status, "phase"), detail = api::text_at(status, "reason");
  if (detail.empty()) detail = container_trouble(status);
  if (state == "Running") {
    const auto conditions = conditions_by_type(pod);
    const auto ready = conditions.find("Ready");
    const bool is_ready = ready != conditions.end() && api::text_at(*ready->second, "status") == "True";
    state += is_ready ? " and Ready" : ", but not Ready";
  } else if (state == "Pending" && detail.empty() && !member_of(status, "containerStatuses").empty()) {
    const std::string init = running_init_container(status);
    detail = init.empty() ? "no container runs yet" : "the init container " + init + " runs";
  }
  std::int64_t restarts = 0;
  for (const auto& container : member_of(status, "containerStatuses"))
    restarts += integer_at(container, "restartCount");
  if (restarts > 0) detail += (detail.empty() ? "" : "; ") + counted_noun(restarts, "restart", "restarts");
  return detail.empty() ? state : state + " (" + detail + ")";
}

bool is_just_starting(const json& pod) {
  const json& status = member_of(pod, "status");
  return api::text_at(status, "phase") == "Pending" && container_trouble(status).empty() &&
         running_init_container(status).empty();
}

std::string update_in_words(const ObjectParts& object, const json& before, const json& after) {
  const std::string name = object_in_words(object);
  const json& had = member_of(member_of(before, "spec"), "replicas");
  const json& has = member_of(member_of(after, "spec"), "replicas");
  if (had.is_number() && has.is_number() && had != has) {
    json scaled = before;
    scaled["spec"]["replicas"] = has;
    const auto others = spec_changes_in_words(scaled, after);
    return fmt::format("scales {} from {} to {}{}", name, had.dump(), has.dump(),
                       others.empty() ? "" : ", and changes it: " + first_changes(others));
  }
  if (object.subresource == "status") {
    const auto changes = status_changes_in_words(before, after);
    return changes.empty() ? "" : fmt::format("reports on {}: {}", name, first_changes(changes));
  }
  const auto claim_of = [](const json& volume) -> const json& {
    return member_of(member_of(volume, "spec"), "claimRef");
  };
  if (object.resource == "persistentvolumes" && !claim_of(before).contains("uid") && claim_of(after).contains("uid"))
    return fmt::format("binds {} to the PVC {}", name, api::text_at(claim_of(after), "name"));
  const auto changes = spec_changes_in_words(before, after);
  return changes.empty() ? "" : fmt::format("changes {}: {}", name, first_changes(changes));
}

std::string deletion_in_words(const ObjectParts& object, const json& deleted) {
  std::string text = (object.subresource == "eviction" ? "evicts " : "deletes ") + object_in_words(object);
  const auto conditions = conditions_by_type(deleted);
  const auto disruption = conditions.find("DisruptionTarget");
  if (disruption == conditions.end() || object.subresource == "eviction") return text;
  return text + " (" + api::text_at(*disruption->second, "reason") + ")";
}

std::string_view refusal_in_words(int code, bool is_admission) {
  if (is_admission) return "an admission plugin rejects it";
  switch (code) {
    case 403:
      return "not allowed";
    case 404:
      return "it does not exist";
    case 409:
      return "it already exists, or another client has changed it";
    case 422:
      return "the object is not valid";
    case 429:
      return "not now, try again later";
    default:
      return "the request has failed";
  }
}

std::string slice_in_words(const json& slice) {
  std::int64_t ready = 0;
  const json& endpoints = member_of(slice, "endpoints");
  for (const auto& endpoint : endpoints) ready += member_of(member_of(endpoint, "conditions"), "ready") == true ? 1 : 0;
  const json& labels = member_of(member_of(slice, "metadata"), "labels");
  return fmt::format("lists {} for the Service {}", counted_noun(ready, "ready address", "ready addresses"),
                     api::text_at(labels, "kubernetes.io/service-name"));
}

std::string filtering_in_words(const json& note) {
  std::map<std::string, std::vector<std::string>> nodes_by_reason;
  for (const auto& entry : member_of(note, "filtered")) {
    const std::string& node = api::text_at(entry, "node");
    nodes_by_reason[api::text_at(entry, "reason")].push_back(
        node.empty() ? counted_noun(integer_at(entry, "count"), "node", "nodes") : node);
  }
  std::vector<std::string> refusals;
  for (const auto& [reason, nodes] : nodes_by_reason) {
    const std::string names =
        nodes.size() > kToldNodes ? fmt::format("{} nodes", nodes.size()) : fmt::format("{}", fmt::join(nodes, ", "));
    refusals.push_back(fmt::format("{} ({})", names, reason));
  }
  const std::int64_t all = integer_at(note, "nodes"), left = integer_at(note, "feasible");
  if (all == 1) return "filters the nodes: there is only one, and the pod fits there";
  if (refusals.empty()) return fmt::format("filters the {} nodes, and finds {} on which the pod fits", all, left);
  return fmt::format("filters the {} nodes: it rules out {}, which leaves {}", all, fmt::join(refusals, " and "), left);
}

std::string scoring_in_words(const json& note) {
  const json& scores = member_of(note, "scores");  // the best first
  if (!scores.is_array() || scores.size() < 2) return "";
  const std::int64_t tied = integer_at(member_of(note, "tie"), "count");
  if (tied > 1) {
    return fmt::format("{} tie with {} points, and it takes {}", tied, integer_at(scores[0], "total"),
                       api::text_at(note, "selected"));
  }
  std::string text =
      fmt::format("{0} ({1} points) beats {3} ({2})", api::text_at(scores[0], "node"), integer_at(scores[0], "total"),
                  integer_at(scores[1], "total"), api::text_at(scores[1], "node"));
  const std::string plugin = deciding_plugin(scores[0], scores[1]);
  return plugin.empty() ? text : text + ", mainly because " + advantage_by(plugin, note);
}

KubeletDeed kubelet_step_in_words(const json& step, const std::string& pod) {
  using enum api::KubeletStep::Weight;
  const auto* known = api::find_kubelet_step(api::text_at(step, "name"));
  if (!known) return {.predicate = fmt::format("works on {}: {}", pod, api::text_at(step, "step")), .names_pod = true};
  return {fmt::format(fmt::runtime(known->told), pod, api::text_at(step, "subject"), api::text_at(step, "detail")),
          known->weight == kRoutine, known->part, known->weight == kFailure, known->told.contains("{0}")};
}

}  // namespace kubeloop::simulator
