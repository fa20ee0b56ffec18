// The wording of the plain story (plain_story.hpp): who acts, on what, and what a change or a decision means. Functions
// that return a predicate return "" when there is nothing worth telling. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <string_view>
#include <vector>

#include "clusters/flow/flow_text.hpp"

namespace kubeloop::simulator {

// The actor under which a scenario's own steps reach the hub.
inline constexpr std::string_view kScenarioActor = "kubeloop";
// Sends the dry runs of a lab's checks, which are no part of what the learner does.
inline constexpr std::string_view kGraderActor = "kubeloop/grader";

// "controller-manager/replicaset" -> "the ReplicaSet controller"
std::string actor_in_words(std::string_view actor);
// "web" in the namespace default, else "shop/web".
std::string short_name(const ObjectParts& object);
// "the pod web", "the Deployment shop/web"
std::string object_in_words(const ObjectParts& object);

// "Running and Ready", "Pending (nginx: ImagePullBackOff)"
std::string pod_state_in_words(const nlohmann::json& pod);
// What keeps the first container that has any trouble from running; "" if none has. `status` is that of a pod.
std::string container_trouble(const nlohmann::json& status, bool may_end = false);
// Whether nothing but the usual start of its containers is under way.
bool is_just_starting(const nlohmann::json& pod);

// The predicate for a write of an object that existed before and exists afterwards.
std::string update_in_words(const ObjectParts& object, const nlohmann::json& before, const nlohmann::json& after);
// "deletes the pod web", "evicts the pod web"; with the reason for a disruption, if `deleted` has one.
std::string deletion_in_words(const ObjectParts& object, const nlohmann::json& deleted);
// Why the API server has answered with this code; `is_admission` if an admission plugin has noted its refusal.
std::string_view refusal_in_words(int code, bool is_admission);
// "lists 2 ready addresses for the Service web"
std::string slice_in_words(const nlohmann::json& slice);

// From the scheduler's note about a decision: the predicate for filtering, and the result of scoring, if there was any.
std::string filtering_in_words(const nlohmann::json& note);
std::string scoring_in_words(const nlohmann::json& note);

struct KubeletDeed {
  std::string predicate;
  bool is_routine = false;  // part of every pod's start
  std::string_view part;    // of a pod's life, as the stage draws it: "admit", "pull", ...
  bool has_failed = false;
  bool names_pod = false;
};
// From a step in a kubelet's note.
KubeletDeed kubelet_step_in_words(const nlohmann::json& step, const std::string& pod);

}  // namespace kubeloop::simulator
