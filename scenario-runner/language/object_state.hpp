// Compares the state of a single object with what a check expects, and finds the reason in the object's status when it
// differs. Also answers simple questions, such as whether a pod is ready or an event is about an object. Pure
// functions; messages never contain values of Secrets.
#pragma once
#include <nlohmann/json_fwd.hpp>

#include <string>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "scenario-runner/language/check.hpp"

namespace kubeloop::simulator {

// Returns "" when the object meets `condition`, `matches`, `shows` and `expr` of the expectation, else the difference,
// followed by the reason from the object's status.
std::string object_problem(const nlohmann::json& object, const Expectation& expected);

// Returns "" when `kubectl get` shows these texts in these columns of the object, else the difference. Columns are
// named as kubectl heads them. Times in brackets are ignored, since they depend on when one looks: RESTARTS is 2, not
// "2 (5s ago)".
std::string columns_problem(const nlohmann::json& object, const ObjectPath& kind, const nlohmann::json& columns);
// The names of the columns of a kind: NAME, READY, ...
std::vector<std::string> column_names(const ObjectPath& kind);

// Returns "" when the object has the condition ("Ready" means status True, "Ready=False" that status), else its actual
// status.
std::string condition_problem(const nlohmann::json& object, const std::string& condition);

// The most useful explanation in the object's status, one sentence; "" = none. For a pod: the scheduler's message, or
// why a container waits, has died or is not ready. For other kinds: the message of the condition that signals a
// problem.
std::string find_status_reason(const nlohmann::json& object);

// Ready, and not being deleted.
bool is_ready_pod(const nlohmann::json& pod);
// Whether the phase is Succeeded or Failed.
bool has_ended(const nlohmann::json& pod);
bool is_terminating(const nlohmann::json& object);

// How to find an object in a ClusterView.
struct ViewKey {
  std::string plural, kind, key;
};
// `plural` is "" when there is no such kind.
ViewKey view_key_of(const ObjectPath& object);

// Whether the event is about that object; `kind` "" matches any kind.
bool is_event_about(const nlohmann::json& event, const std::string& kind, const std::string& namespace_,
                    const std::string& name);
// Whether the event has this reason ("" = any) and its message contains `message`.
bool has_reason_and_message(const nlohmann::json& event, const std::string& reason, const std::string& message);

}  // namespace kubeloop::simulator
