// Says in words what admission has noted in the flow log (apiserver/admission/flow_notes.hpp): who has changed an
// object and how, who has refused it or warned, and whose failure was ignored. Pure.
#pragma once
#include <string>
#include <vector>

#include "clusters/flow/flow_text.hpp"

namespace kubeloop::simulator {

struct AdmissionNote {
  enum class Kind { kChanged, kRefused, kIgnored, kWarned };
  Kind kind = Kind::kChanged;
  std::string plugin;
  bool is_built_in = true;  // neither a webhook nor a policy
  std::string who;      // `the webhook "a.example.com" of "sidecars"`, or "the admission plugin ResourceQuota"
  std::string message;  // of all but a change
  std::vector<std::string> changes;
};

bool is_admission_note(const FlowEvent& event);
AdmissionNote read_admission_note(const FlowEvent& event);

// For the complete story: a line that says who, and one for each change.
std::vector<std::string> admission_details(const AdmissionNote& note);
// For the plain story, after its subject `note.who`. `object` is "the pod web".
std::string admission_in_words(const AdmissionNote& note, const std::string& object);

}  // namespace kubeloop::simulator
