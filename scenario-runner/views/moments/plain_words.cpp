// Puts actors, objects, the states of pods and the scheduler's decisions into plain words.
#include "scenario-runner/views/moments/plain_words.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <map>
#include <nlohmann/json.hpp>
#include <utility>

#include "clusters/flow/attempt_words.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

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

}  // namespace

bool is_client(std::string_view actor) {
  const std::string_view program = actor.substr(0, actor.find('/'));
  return !program.empty() && program != "apiserver" && program != "scheduler" && program != "controller-manager" &&
         program != "kubelet-sim" && program != "kube-proxy";
}

std::string actor_in_words(std::string_view actor) {
  const auto slash = actor.find('/');
  const std::string_view component = actor.substr(0, slash);
  const std::string part(slash == std::string_view::npos ? "" : actor.substr(slash + 1));
  if (component == kScenarioActor) return part == "trial" ? "the check" : "the user";
  if (component == "kube-proxy") return "kube-proxy";
  if (component == "apiserver") return "the API server";
  if (component == "scheduler") return part == "cluster-autoscaler" ? "the cluster autoscaler" : "the scheduler";
  if (component == "kubelet-sim") return part.empty() ? "a kubelet" : "the kubelet of " + part;
  if (component != "controller-manager") return "the client " + std::string(actor);
  if (part.empty()) return "the controller manager";
  std::string words = part;
  std::ranges::replace(words, '-', ' ');
  if (part == "garbage-collector" || part == "autoscaler" || part == "storage-driver") return "the " + words;
  const std::string kind = kind_of_resource(part);
  if (kind.ends_with("Controller")) return "the replication controller";
  return fmt::format("the {} controller", kind.empty() ? words : kind);
}

std::string short_name(const ObjectParts& object) {
  const bool is_plain = object.namespace_.empty() || object.namespace_ == "default";
  return is_plain ? object.name : object.namespace_ + "/" + object.name;
}

std::string object_in_words(const ObjectParts& object) {
  if (object.name.empty()) return object.resource + (object.namespace_.empty() ? "" : " in " + object.namespace_);
  return fmt::format("the {} {}", kind_in_words(object), short_name(object));
}

std::string kind_in_words(const ObjectParts& object) {
  if (!object.custom_kind.empty()) return object.custom_kind;
  if (object.resource == "persistentvolumeclaims") return "PVC";
  std::string kind = kind_of_resource(object.resource);
  if (kind == "Pod" || kind == "Node" || kind == "Namespace") kind[0] = static_cast<char>(std::tolower(kind[0]));
  return kind.empty() ? object.resource : kind;
}

std::string list_in_words(const std::vector<std::string>& items) {
  if (items.size() < 2) return items.empty() ? "" : items.front();
  return fmt::format("{} and {}", fmt::join(items.begin(), items.end() - 1, ", "), items.back());
}

std::string span_in_words(Duration span) {
  if (span < 9950ms) return fmt::format("{:g}s", std::round(std::chrono::duration<double>(span).count() * 10) / 10);
  return format_duration(std::chrono::round<std::chrono::seconds>(span));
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

std::string ruled_out_in_words(const json& note) {
  return refused_nodes_in_words(note);
}

std::string filtering_in_words(const json& note, const std::string& for_pod) {
  const std::string refusals = ruled_out_in_words(note);
  const std::int64_t all = integer_at(note, "nodes"), left = integer_at(note, "feasible");
  if (all == 1) return fmt::format("filters the nodes{}: there is only one, and the pod fits there", for_pod);
  if (refusals.empty())
    return fmt::format("filters the {} nodes{}, and finds {} on which the pod fits", all, for_pod, left);
  return fmt::format("filters the {} nodes{}: it rules out {}, which leaves {}", all, for_pod, refusals, left);
}

std::string preference_in_words(const json& note) {
  const json& scores = member_of(note, "scores");
  if (!scores.is_array() || scores.size() < 2) return "";
  const std::string plugin = deciding_plugin(scores[0], scores[1]);
  const bool is_asked_for = plugin == "NodeAffinity" || plugin == "InterPodAffinity" || plugin == "TaintToleration" ||
                            (plugin == "PodTopologySpread" && member_of(note, "has_constraints") == true) ||
                            (plugin == "NodeResourcesFit" && api::text_at(note, "strategy") != "LeastAllocated");
  return is_asked_for ? advantage_by(plugin, note) : "";
}

std::string scoring_in_words(const json& note) {
  return ranking_in_words(note);
}

}  // namespace kubeloop::simulator
