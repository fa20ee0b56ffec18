// Adds the parts of a moment, and gives each sentence its tone and its arrow.
#include "scenario-runner/views/story/narration.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <memory>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/kubelet_steps.hpp"
#include "libs/base/text.hpp"
#include "scenario-runner/diagnosis/workload_state.hpp"
#include "scenario-runner/views/moments/parts.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

bool is_trouble(const Moment& moment) {
  if (const auto* step = moment.as<fact::KubeletStep>()) {
    const auto* known = api::find_kubelet_step(step->name);
    return step->name == "killed" || (known != nullptr && known->is_failure);
  }
  if (const auto* condition = moment.as<fact::Condition>()) return condition->is_bad;
  if (const auto* event = moment.as<fact::Event>()) return event->is_warning;
  if (const auto* proxy = moment.as<fact::Proxy>()) return api::number_at(proxy->note, "lost") > 0;
  if (const auto* pod = moment.as<fact::PodState>()) return !pod->trouble.empty();
  if (moment.is_step("fails") || moment.is_step("fails-never") || moment.is_step("times-out")) return true;
  return moment.is<fact::Refused>() || moment.is_placement(fact::Placement::Part::kUnschedulable);
}

Tone tone_of(const Moment& moment) {
  using namespace fact;
  if (is_trouble(moment)) return Tone::kTrouble;
  if (moment.is<fact::Check>()) return Tone::kCheck;
  if (moment.is<Output>() || moment.is_decided(api::Decision::Outcome::kActs)) return Tone::kPlain;
  if (moment.is<Decided, BackOff, Unchanged, NoEffect, fact::Event, Silence>()) return Tone::kWait;
  return moment.actor == kScenarioActor || moment.actor == "kubectl" ? Tone::kUser : Tone::kPlain;
}

Arrow arrow_of(const Moment& moment) {
  if (moment.is<fact::Refused>()) return Arrow::kRefused;
  if (moment.is<fact::Noticed>()) return Arrow::kFromServer;
  const bool is_request = moment.is_write() || moment.is_gate(fact::Gate::Name::kAsked);
  return is_request && !moment.actor.starts_with("apiserver") ? Arrow::kToServer : Arrow::kNone;
}

const char* outcome_for_watchers(const Moment& write) {
  if (write.is<fact::Created>()) return "is new";
  return write.is<fact::Removed>() ? "is gone" : "has changed";
}

Sentence sentence_of(const Moment& moment, MomentWords words) {
  Sentence sentence{std::move(words), moment.begin, moment.end, moment.actor, moment.server};
  sentence.tone = tone_of(moment);
  sentence.arrow = arrow_of(moment);
  sentence.revision = moment.revision;
  sentence.moment = std::make_shared<const Moment>(moment);
  if (const auto* output = moment.as<fact::Output>()) sentence.quoted = output->text;
  return sentence;
}

// A command and its first request are one sentence, which has the request's words only if they say more.
bool join_command(Sentence& command, const Moment& request, MomentWords words) {
  const bool is_asked = request.is_gate(fact::Gate::Name::kAsked);
  if (!command.moment || !command.moment->is_step("runs") || command.subject != words.subject) return false;
  if (!request.is_write() && !is_asked && !request.is<fact::Unchanged>()) return false;
  const std::string& said = command.predicate;
  const bool is_said = request.is<fact::Created, fact::Changed, fact::Scaled>() && request.others.empty() &&
                       request.changes().empty() && said.contains(request.object.name) &&
                       said.contains(to_lower(kind_in_words(request.object)));
  words.predicate = is_said ? said : said + ", and so " + words.predicate;
  const WallTime time = command.time;
  command = sentence_of(request, std::move(words));
  command.time = time;
  return true;
}

// What a check has found stands below it: the first lines, unless its sentence has them already.
bool join_finding(Sentence& check, const Moment& finding) {
  constexpr std::size_t kQuotedLines = 2;
  const auto* output = finding.as<fact::Output>();
  if (output == nullptr || !check.moment || !check.moment->is<fact::Check>() || check.moment->id + 1 != finding.id)
    return false;
  std::vector<std::string_view> lines;
  for (const std::string_view line : split(output->text, '\n')) {
    if (!check.predicate.contains(trim(line))) lines.push_back(trim(line));
  }
  if (lines.size() > kQuotedLines) lines = {lines.front(), "..."};
  check.quoted = fmt::format("{}", fmt::join(lines, "\n"));
  return true;
}

}  // namespace

std::vector<Moment> Narration::parts_to_tell(const Moment& moment, const StoryFrame& frame,
                                             const Selection& selection) {
  if (!frame.is_about_start && frame.level == StoryLevel::kShort) return {moment};
  if (moment.revision != 0) writes_[moment.id] = {moment.object, moment.actor, outcome_for_watchers(moment)};
  // A ConfigMap or a Service that comes before the workload is not the request that people ask about.
  const bool is_refusal = moment.is<fact::Refused>() && frame.level != StoryLevel::kShort;
  const bool is_main_request = (moment.revision != 0 || is_refusal) && is_client(moment.actor) &&
                               moment.others.empty() &&
                               (!frame.is_about_start || is_workload_resource(moment.object.resource));
  bool& has_told_gates = is_refusal ? has_told_refusal_ : has_told_gates_;
  if (is_main_request && !has_told_gates) {
    auto gates = gates_of(moment, frame.store);
    has_told_gates = !gates.empty();
    // "Stores the change" does not say what the change is.
    if (has_told_gates && !moment.is<fact::Created>()) gates.push_back(moment);
    if (has_told_gates) return gates;
  }
  const bool is_followed_choice = moment.is_placement(fact::Placement::Part::kChosen) &&
                                  selection.is_followed(moment) && moment.others.empty();
  std::vector<Moment> parts = is_followed_choice ? parts_of_decision(moment) : std::vector{moment};
  const char* outcome = nullptr;
  ObjectParts object = moment.object;
  const auto cause = writes_.find(moment.cause);
  if (is_followed_choice) {
    outcome = "has no node";
  } else if (moment.is_step("admitted")) {
    outcome = "is bound to its node";
  } else if ((moment.revision != 0 || moment.is<fact::Decided>()) && moment.actor.starts_with("controller-manager/") &&
             cause != writes_.end() && cause->second.actor != moment.actor) {
    outcome = cause->second.outcome;
    object = cause->second.object;
  }
  if (outcome && watchers_.insert(moment.actor).second)
    parts.insert(parts.begin(), noticed_before(moment, object, outcome));
  else if (is_followed_choice)
    std::get<fact::Placement>(parts.front().facts).names_pod = true;
  return parts;
}

void Narration::tell(const FoldedMoment& folded, const StoryFrame& frame, const Selection& selection,
                     std::vector<Sentence>& out) {
  const Moment& moment = folded.told.moment;
  if (!folded.series.empty()) {
    Sentence& summary = out.emplace_back(sentence_of(moment, words_of_summary(folded)));
    summary.tone = Tone::kAside;
    summary.arrow = Arrow::kNone;
    return;
  }
  if (!out.empty() && join_finding(out.back(), moment)) return;
  const bool is_journey = frame.level == StoryLevel::kJourney;
  const std::vector<Moment> parts = parts_to_tell(moment, frame, selection);
  for (const Moment& part : parts) {
    MomentWords words = words_of(part);
    if (words.predicate.empty()) continue;
    if (part.is_write() && parts.front().is<fact::Gate>()) words.subject = "in short, " + words.subject;
    std::vector<Sentence> before = is_journey ? journey_.before(part, frame) : std::vector<Sentence>();
    if (!before.empty()) words.subject = "with that, " + words.subject;
    std::ranges::move(before, std::back_inserter(out));
    if (out.empty() || !join_command(out.back(), part, words)) out.push_back(sentence_of(part, std::move(words)));
    if (is_journey) std::ranges::move(journey_.after(part), std::back_inserter(out));
  }
}

void Narration::end(const StoryFrame& frame, WallTime time, std::vector<Sentence>& out) {
  if (frame.level == StoryLevel::kJourney) std::ranges::move(journey_.closing(time), std::back_inserter(out));
}

}  // namespace kubeloop::simulator
