// What the stage shows of a request beside its caption: the label on its way, and the facts in the panel. Pure.
#pragma once
#include <string>
#include <vector>

#include "scenario-runner/views/moments/sequencer.hpp"

namespace kubeloop::simulator {

// A line for each thing that admission has changed, refused or warned of.
std::vector<std::string> admission_facts(const ToldRequest& request);
// Who has sent the request and which rule has decided, followed by those.
std::vector<std::string> request_facts(const ToldRequest& request);

// What a request is called on its way: "create pod", "bind pod", "patch status".
std::string request_label(const std::string& verb, const ObjectParts& name);
// "pod", "deployment", "widgets"
std::string short_kind(const ObjectParts& name);

}  // namespace kubeloop::simulator
