// Tells the way of a client's request through the gates of the API server, and why a request was refused. Declared in
// director.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <ranges>

#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/views/stage/director.hpp"
#include "scenario-runner/views/stage/printed_row.hpp"
#include "scenario-runner/views/stage/write_words.hpp"
#include "scenario-runner/views/story/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

// Of the requests of one command, only the first is followed through the gates.
constexpr Duration kBetweenGates = 1s;
// A refusal that is repeated sooner is not told again: controllers and scripts try many times.
constexpr Duration kBetweenRefusals = 1s;

bool leads_to_pods(std::string_view resource) {
  return std::ranges::count(split("pods deployments replicasets statefulsets daemonsets jobs cronjobs", ' '),
                            resource) > 0;
}

const AdmissionNote* refusing_note(const ToldRequest& request) {
  const auto found = std::ranges::find(request.notes, AdmissionNote::Kind::kRefused, &AdmissionNote::kind);
  return found == request.notes.end() ? nullptr : &*found;
}

// "" if the request has passed all three, or failed between them.
std::string refusing_gate(const ToldRequest& request) {
  if (request.code == 401) return "authentication";
  if (refusing_note(request)) return "admission";
  if (request.code != 403) return "";
  if (request.rule.starts_with("no rule allows") || request.rule.contains(" denies ")) return "authorization";
  return "";
}

// Without the words before it, which only repeat who has denied what.
std::string_view reason_of_denial(std::string_view message) {
  for (const std::string_view words : {"denied request: ", "denied the request: ", " is forbidden: "}) {
    if (const auto at = message.find(words); at != std::string_view::npos) return message.substr(at + words.size());
  }
  return message;
}

// "create the pod web"
std::string wish_in_words(const std::string& verb, const ObjectParts& name) {
  if (name.subresource == "eviction") return "evict " + object_in_words(name);
  if (verb == "create" && name.name.empty())
    return fmt::format("create a new {}{}", short_kind(name), name.namespace_.empty() ? "" : " in " + name.namespace_);
  const std::string part = name.subresource.empty() ? "" : "the " + name.subresource + " of ";
  return fmt::format("{} {}{}", verb == "deletecollection" ? "delete" : verb, part, object_in_words(name));
}

std::string admission_sentence(const ToldRequest& request, const std::string& object) {
  constexpr int kToldNotes = 2;  // the facts of the step have all
  std::string text;
  for (const auto& note : request.notes | std::views::take(kToldNotes)) {
    text += " " + full_sentence(text.empty() ? "Admission: " + note.who : note.who, admission_in_words(note, object));
  }
  if (!text.empty()) return text.substr(1);
  return fmt::format("Admission: the plugins of the API server check {}, and let it pass.", object);
}

}  // namespace

// Tells the request, and the gates before `last_gate`; all of them if that is "". Returns whether it did.
bool Director::tell_gates(const Happening& happening, const StageStep& outcome, const std::string& last_gate) {
  if (!happening.request || !is_client(outcome.actor) || happening.request->code == 0) return false;
  const ToldRequest& request = *happening.request;
  const ObjectParts name = object_parts(happening.event.object_name(), &objects_);
  const bool has_own_rules = !std::ranges::all_of(request.notes, &AdmissionNote::is_built_in);
  // A scenario writes all the time, and what it is about begins with its first pod.
  const bool is_due = outcome.actor == kScenarioActor
                          ? last_gates_at_ == WallTime{} && request.verb == "create" && leads_to_pods(name.resource)
                          : outcome.time >= last_gates_at_ + kBetweenGates;
  if (!is_due && last_gate.empty() && !has_own_rules) return false;
  last_gates_at_ = outcome.time;
  auto tell = [&](const char* kind, const char* gate, std::string text, const std::vector<std::string>& facts) {
    StageStep step = outcome;
    step.kind = kind;
    step.text = std::move(text);
    step.details = {{"label", request_label(request.verb, name)}, {"facts", facts}};
    if (*gate != 0) step.details["gate"] = gate;
    emit(std::move(step));
  };
  tell("ask", "",
       full_sentence(actor_in_words(outcome.actor), "asks the API server to " + wish_in_words(request.verb, name)), {});
  if (last_gate == "authentication" || request.user.empty()) return true;
  tell("gate", "authentication",
       fmt::format("Authentication: the API server finds that the request comes from {}.", request.user), {});
  if (last_gate == "authorization") return true;
  tell("gate", "authorization",
       fmt::format("Authorization: {} may {}.", request.user, wish_in_words(request.verb, name)),
       {"allowed by " + request.rule});
  if (last_gate == "admission" || !request.was_admitted) return true;
  tell("gate", "admission", admission_sentence(request, object_in_words(name)), admission_facts(request));
  return true;
}

void Director::take_refusal(const Happening& refusal) {
  const FlowEvent& event = refusal.event;
  const ToldRequest& request = *refusal.request;
  const std::string gate = refusing_gate(request);
  const bool is_read = request.verb == "get" || request.verb == "list" || request.verb == "watch";
  const bool is_by_client = is_client(event.actor());
  // Components meet conflicts and missing objects all the time, and try again.
  if (gate.empty() && (is_read || (!is_by_client && request.code != 422 && request.code != 403))) return;
  if (is_background(event) && !is_by_client) return;
  const ObjectParts name = object_parts(event.object_name(), &objects_);
  const std::string who = is_by_client && !request.user.empty() ? request.user : actor_in_words(event.actor());
  const bool impersonates = gate == "authorization" && request.rule.contains(" impersonate ");
  const std::string wish = impersonates ? "act as another user" : wish_in_words(request.verb, name);
  StageStep step = step_of(event, "refusal", object_key(event.object_name(), &objects_));
  if (const auto* note = refusing_note(request)) {
    step.text = full_sentence("Admission: " + note->who,
                              fmt::format("does not let {} {}: {}", who, wish, reason_of_denial(note->message)));
  } else if (gate == "authorization") {
    step.text =
        fmt::format("Authorization: nothing allows {} to {}, so the API server rejects the request.", who, wish);
  } else if (gate == "authentication") {
    step.text = "Authentication: the API server does not accept the credentials, and rejects the request.";
  } else {
    step.text = full_sentence("the API server", fmt::format("does not let {} {}: {}", who, wish,
                                                            refusal_in_words(request.code, false)));
  }
  const bool is_repeated = std::exchange(last_refusal_, step.text) == step.text;
  if (is_repeated && event.time < last_refusal_at_ + kBetweenRefusals) return;
  last_refusal_at_ = event.time;
  if (is_by_client) start_ends_ = std::min(start_ends_, event.time);
  step.is_quiet = is_repeated && !is_by_client;
  if (!gate.empty()) tell_gates(refusal, step, gate);
  step.details["label"] = request_label(request.verb, name);
  step.details["code"] = request.code;
  step.details["facts"] = request_facts(request);
  if (gate.empty() && !request.message.empty()) step.details["facts"].push_back("the answer: " + request.message);
  if (!gate.empty()) step.details["gate"] = gate;
  if (gate == "authorization" && !impersonates && !step.is_quiet && !is_brief_)
    step.details["why"] = why_forbidden(request, name);
  emit(std::move(step));
}

// What `kubeloop why` would have said, with the roles of that moment.
std::string Director::why_forbidden(const ToldRequest& request, const ObjectParts& name) const {
  nlohmann::json roles;
  for (const std::string plural : {"roles", "clusterroles", "rolebindings", "clusterrolebindings"}) {
    nlohmann::json& list = roles[plural] = nlohmann::json::array();
    const std::string prefix = plural + "/";
    for (auto at = known_.lower_bound(prefix); at != known_.end() && at->first.starts_with(prefix); ++at)
      list.push_back(state_of(at->first));
  }
  const apiserver::User user{request.user, request.groups};
  const std::string_view resource = name.resource;
  const auto dot = resource.find('.');
  apiserver::Access access{.user = &user, .verb = request.verb, .resource = resource.substr(0, dot)};
  if (dot != std::string_view::npos) access.group = resource.substr(dot + 1);
  if (const auto* kind = served_kind(resource)) access.group = kind->group;
  access.subresource = name.subresource;
  access.namespace_ = resource == "namespaces" ? name.name : name.namespace_;
  access.name = name.name;
  const bool is_denied = !request.rule.starts_with("no rule allows");
  return apiserver::explain_access(access, {{"denied", is_denied}, {"reason", is_denied ? request.rule : ""}}, roles);
}

}  // namespace kubeloop::simulator
