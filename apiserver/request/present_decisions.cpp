// Keeps the latest statement of each decision, within a limit of bytes.
#include "apiserver/request/present_decisions.hpp"

#include <algorithm>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/decision.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kMaxDecisionBytes = 16U << 10U;  // a longer one is ignored
constexpr std::size_t kMaxKubeletStarts = 20'000;
// With several API servers, a decision may arrive before its object.
constexpr Duration kBeforeDecisionSweep = 10s;

// The start of the keys of its decisions. The uid tells resources of the same name in different groups apart.
std::string decision_key_prefix(std::string_view subject) {
  const std::size_t slash = std::min(subject.find('/'), subject.size());
  return concatenated({subject.substr(0, std::min(subject.find('.'), slash)), subject.substr(slash), "\n"});
}

std::string_view subject_in_decision_key(std::string_view key) {
  return key.substr(0, key.find('\n'));
}

// A kubelet tries to create its Node whenever it starts. Only with the response is its actor authenticated.
bool is_start_of_kubelet(const FlowEvent& event) {
  return (event.code == 201 || event.code == 409) && event.request && event.request->object == "nodes" &&
         event.request->verb == "create" && event.actor().starts_with("kubelet-sim/");
}

// The decisions in a note. A failed attempt of the scheduler is one, and holds until its next attempt.
nlohmann::json decisions_in_note(const std::string& text) {
  if (text.starts_with(R"({"decisions":[)")) return api::member_of(api::parse_document(text), "decisions");
  const bool is_first_success = text.starts_with(R"({"attempt":1,)") && text.contains(R"(,"selected":)");
  if (!text.starts_with(R"({"attempt":)") || is_first_success) return nullptr;
  const nlohmann::json note = api::parse_document(text);
  const nlohmann::json decision = {{"outcome", note.contains("verdict") ? "waits" : api::kDecisionIsOver},
                                   {"reason", {{"rule", "failed-attempt"}, {"why", api::member_of(note, "reason")}}},
                                   {"subject", "pods/" + api::text_at(note, "pod")},
                                   {"uid", api::text_at(note, "uid")}};
  return nlohmann::json::array({decision});
}

}  // namespace

void PresentDecisions::take(const FlowEvent& event) {
  if (is_start_of_kubelet(event) && !entries_.empty()) {
    if (kubelet_starts_.size() >= kMaxKubeletStarts) kubelet_starts_.clear();
    kubelet_starts_[event.actor()] = event.time;
  }
  if (event.kind != FlowKind::kNote || !event.data) return;
  for (nlohmann::json& decision : decisions_in_note(*event.data)) put(event.actor(), event.time, decision);
  while (bytes_ > max_bytes_) erase(entries_.find(*(over_.empty() ? holding_ : over_).front()));
}

void PresentDecisions::put(const std::string& actor, WallTime now, nlohmann::json& decision) {
  const std::string& subject = api::text_at(decision, "subject");
  const std::string& rule = api::text_at(api::member_of(decision, "reason"), "rule");
  if (subject.empty() || subject.contains('\n') || rule.empty() || api::text_at(decision, "outcome").empty()) return;
  std::string key =
      concatenated({decision_key_prefix(subject), actor, "\n", rule, "\n", api::text_at(decision, "part")});
  Entry entry{.actor = actor,
              .uid = api::text_at(decision, "uid"),
              .text = {},
              .since = std::min(now, api::parse_time(api::text_at(decision, "since")).value_or(now)),
              .stated = now,
              .is_over = api::text_at(decision, "outcome") == api::kDecisionIsOver};
  for (const char* name : {"cause", "seen", "since", "stated"}) decision.erase(name);
  decision["actor"] = actor;
  entry.text = api::json_text(decision);
  if (entry.text.size() > kMaxDecisionBytes) return;
  if (const auto known = entries_.find(key); known != entries_.end()) {
    // The end of a decision about an earlier object of this name may come late.
    if (entry.is_over && entry.uid != known->second.uid && !known->second.is_over) return;
    if (entry.text == known->second.text) entry.since = std::min(entry.since, known->second.since);
    erase(known);
  }
  const auto added = entries_.emplace(std::move(key), std::move(entry)).first;
  Ages& ages = added->second.is_over ? over_ : holding_;
  added->second.age = ages.insert(ages.end(), &added->first);
  bytes_ += weight(*added);
  unswept_ += 2;
}

std::size_t PresentDecisions::weight(const Entries::value_type& entry) {
  constexpr std::size_t kNodeBytes = 128;  // of the map, the list and the allocator
  const Entry& kept = entry.second;
  return kNodeBytes + sizeof(entry) + entry.first.size() + kept.actor.size() + kept.uid.size() + kept.text.size();
}

PresentDecisions::Entries::iterator PresentDecisions::erase(Entries::iterator entry) {
  bytes_ -= weight(*entry);
  (entry->second.is_over ? over_ : holding_).erase(entry->second.age);
  return entries_.erase(entry);
}

void PresentDecisions::sweep(WallTime now, const Exists& exists) {
  if (unswept_ == 0) return;
  auto entry = entries_.lower_bound(next_to_sweep_);
  for (std::size_t left = std::min(std::exchange(unswept_, 0), entries_.size()); left > 0; --left) {
    if (entry == entries_.end()) entry = entries_.begin();
    const bool stays = entry->second.stated + kBeforeDecisionSweep > now ||
                       exists(subject_in_decision_key(entry->first), entry->second.uid);
    entry = stays ? std::next(entry) : erase(entry);
  }
  next_to_sweep_ = entry == entries_.end() ? "" : entry->first;
}

std::string PresentDecisions::lines_about(std::string_view subject, bool with_over, const Exists& exists) const {
  const std::string prefix = decision_key_prefix(subject);
  std::string lines;
  for (auto at = entries_.lower_bound(prefix); at != entries_.end() && at->first.starts_with(prefix); ++at) {
    const Entry& entry = at->second;
    const auto start = kubelet_starts_.find(entry.actor);
    if (start != kubelet_starts_.end() && entry.stated < start->second) continue;
    if ((entry.is_over && !with_over) || !exists(subject_in_decision_key(prefix), entry.uid)) continue;
    lines += concatenated({R"({"since":")", api::format_micro_time(entry.since), R"(","stated":")",
                           api::format_micro_time(entry.stated), "\",", std::string_view(entry.text).substr(1), "\n"});
  }
  return lines;
}

}  // namespace kubeloop::apiserver
