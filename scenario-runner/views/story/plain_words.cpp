// Puts actors, objects, changes, decisions and the kubelet's steps into plain words.
#include "scenario-runner/views/story/plain_words.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "libs/api/codec/json_member.hpp"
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
  for (const auto& kind : api::Schema::builtin().kinds()) {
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

std::string what_plugin_rates(const std::string& plugin) {
  static const std::map<std::string, std::string> kSubjects = {
      {"NodeResourcesFit", "how full each is"},
      {"NodeResourcesBalancedAllocation", "the balance of CPU and memory"},
      {"ImageLocality", "the images that they have"},
      {"TaintToleration", "their taints"},
      {"NodeAffinity", "the pod's node affinity"},
      {"InterPodAffinity", "the pods that run there"},
      {"PodTopologySpread", "the spread of similar pods"}};
  const auto known = kSubjects.find(plugin);
  return known == kSubjects.end() ? "the plugin " + plugin : known->second;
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

std::string scoring_in_words(const json& note) {
  const json& scores = member_of(note, "scores");  // the best first
  if (!scores.is_array() || scores.size() < 2) return "";
  const std::int64_t tied = integer_at(member_of(note, "tie"), "count");
  if (tied > 1) {
    return fmt::format("scores them: {} tie with {} points, and it takes {}", tied, integer_at(scores[0], "total"),
                       api::text_at(note, "selected"));
  }
  std::string text =
      fmt::format("scores them: {0} ({1} points) beats {3} ({2})", api::text_at(scores[0], "node"),
                  integer_at(scores[0], "total"), integer_at(scores[1], "total"), api::text_at(scores[1], "node"));
  const std::string plugin = deciding_plugin(scores[0], scores[1]);
  return plugin.empty() ? text : text + ", mainly on " + what_plugin_rates(plugin);
}

// --- The kubelet.

// A step whose text is `begins`, anything, `between`, anything. In `predicate`, {0} is the pod, {1} and {2} are those.
struct StepWording {
  std::string_view begins, between, predicate;
  bool is_routine;
  std::string_view part;
  bool has_failed = false;
};
constexpr StepWording kStepWordings[] = {
    {"the node admits the pod", ":", "checks that the node has room for {0}, and accepts it", true, "admit"},
    {"the node refuses the pod", ": ", "refuses {0}: {2}", false, "admit", true},
    {"its volumes are mounted", ": ", "mounts the volumes of {0}", true, "volumes"},
    {"its devices are prepared", ": ", "has their drivers prepare the devices of {0}: {2}", false, "volumes"},
    {"its sandbox is ready", "address ", "has the container runtime make a sandbox for {0}, with the address {2}", true,
     "sandbox"},
    {"the sandbox cannot be created", ": ", "gets no sandbox for {0} from the container runtime: {2}", false, "sandbox",
     true},
    {"image ", " is pulled, in ", "has the runtime pull the image {1}, which takes {2}", true, "pull"},
    {"image ", " is on the node already", "finds the image {1} on the node already", true, "pull"},
    {"container ", " is created and started", "has the runtime create and start the container {1}", true, "start"},
    {"container ", " does not start: ", "cannot start the container {1} of {0}: {2}", false, "start", true},
    {"container ", " gets SIGTERM, and SIGKILL after ", "tells the container {1} of {0} to stop within {2}", true,
     "stop"},
    {"container ", " has ended", "sees that the container {1} of {0} has ended", true, "stop"},
    {"the postStart hook of ", " has run", "runs the postStart hook of the container {1}", true, "hook"},
    {"the preStop hook of ", " has run", "runs the preStop hook of the container {1} of {0}", false, "stop"},
    {"the preStop hook of ", " has failed", "sees the preStop hook of the container {1} of {0} fail", false, "stop",
     true},
    {"the ", " succeeds", "runs the {1}, which succeeds", true, "probe"},
    {"the ", " fails", "runs the {1} in {0}, which fails", false, "probe", true},
};

}  // namespace

std::string actor_in_words(std::string_view actor) {
  const auto slash = actor.find('/');
  const std::string_view component = actor.substr(0, slash);
  const std::string part(slash == std::string_view::npos ? "" : actor.substr(slash + 1));
  if (component == kScenarioActor) return "the user";
  if (component == "apiserver") return "the API server";
  if (component == "scheduler") return "the scheduler";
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

std::string container_trouble(const json& status) {
  for (const char* list : {"initContainerStatuses", "containerStatuses"}) {
    for (const auto& container : member_of(status, list)) {
      const std::string& name = api::text_at(container, "name");
      const json& state = member_of(container, "state");
      const std::string& waits = api::text_at(member_of(state, "waiting"), "reason");
      if (!waits.empty() && !is_usual_wait(waits)) return fmt::format("{}: {}", name, waits);
      const json& end = member_of(state, "terminated");
      const bool should_run =
          std::string_view(list) == "containerStatuses" && api::text_at(status, "phase") == "Running";
      if (end.is_object() && integer_at(end, "exitCode") == 0 && should_run) return name + " has ended";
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
    return fmt::format("scales {} from {} to {}", name, had.dump(), has.dump());
  }
  if (object.subresource == "status") {
    const auto changes = status_changes_in_words(before, after);
    return changes.empty() ? "" : fmt::format("reports on {}: {}", name, first_changes(changes));
  }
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
  if (is_admission) return "an admission plugin objects";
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

std::vector<std::string> decision_in_words(const json& note) {
  std::vector<std::string> predicates = {filtering_in_words(note)};
  if (auto scoring = scoring_in_words(note); !scoring.empty()) predicates.push_back(std::move(scoring));
  return predicates;
}

KubeletDeed kubelet_step_in_words(std::string_view step, const std::string& pod) {
  for (const auto& wording : kStepWordings) {
    if (!step.starts_with(wording.begins)) continue;
    const std::string_view rest = step.substr(wording.begins.size());
    const auto middle = rest.find(wording.between);
    if (middle == std::string_view::npos) continue;
    const std::string_view first = rest.substr(0, middle), second = rest.substr(middle + wording.between.size());
    const bool lacks_image = wording.part == "start" && second.contains("Image");
    return {fmt::format(fmt::runtime(wording.predicate), pod, first, second), wording.is_routine,
            lacks_image ? "pull" : wording.part, wording.has_failed};
  }
  return {fmt::format("works on {}: {}", pod, step), false};
}

}  // namespace kubeloop::simulator
