// The wording of writes on the stage, where each step must be understood without those around it. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

#include "scenario-runner/views/stage/sequencer.hpp"

namespace kubeloop::simulator {

// Whether the actor is none of the cluster's own programs.
bool is_client(std::string_view actor);

// The predicate for a write; "" if it changes nothing that is worth a step. `before` is null for a new object, `after`
// for one that is gone.
std::string write_in_words(const ObjectParts& name, const nlohmann::json& before, const nlohmann::json& after);
// The same write as a deed of the API server.
std::string storing_in_words(const ObjectParts& name, const nlohmann::json& before, const nlohmann::json& after);

// A line for each thing that admission has changed, refused or warned of.
std::vector<std::string> admission_facts(const ToldRequest& request);
// Who has sent the request and which rule has decided, followed by those.
std::vector<std::string> request_facts(const ToldRequest& request);

// What a request is called on its way: "create pod", "bind pod", "patch status".
std::string request_label(const std::string& verb, const ObjectParts& name);
// "pod", "deployment", "widgets"
std::string short_kind(const ObjectParts& name);

}  // namespace kubeloop::simulator
