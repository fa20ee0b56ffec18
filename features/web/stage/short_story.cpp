// Gives the page the facts of each sentence's moment, from which it makes its arrows, labels and timers
// (page/model/marks.js).
#include "features/web/stage/short_story.hpp"

#include <algorithm>
#include <set>
#include <span>
#include <utility>

#include "features/web/stage/drawn_facts.hpp"
#include "libs/api/codec/json_member.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/story/ascii_json.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// A kubelet writes the status a second after it has acted, and other components write within one turn.
constexpr Duration kSettling = 1500ms;
constexpr Duration kSettlingOfTurn = 200ms;
constexpr std::size_t kMaxFactBytes = 16000;
constexpr std::size_t kMaxSubjects = 5000;

// Anybody who may post notes decides how large a moment's facts are.
json bounded_facts(const json& facts) {
  return facts.is_object() && ascii_json(facts).size() <= kMaxFactBytes ? facts : json::object();
}

bool is_summary(const Sentence& sentence) {
  return sentence.tone == Tone::kAside;
}

json moment_facts(const Sentence& sentence) {
  const Moment& moment = *sentence.moment;
  const DrawnFacts drawn = drawn_facts_of(moment);
  json out = {{"kind", drawn.kind},
              {"keys", json::array()},
              {"facts", bounded_facts(drawn.facts)},
              {"reason", bounded_facts(moment.reason)}};
  if (is_summary(sentence)) out["kind"] = "summary";
  if (sentence.tone == Tone::kTrouble) out["trouble"] = true;
  if (!moment.key.empty()) out["keys"].push_back(moment.key);
  for (const auto& other : std::span(moment.others).first(std::min(moment.others.size(), kMaxSubjects)))
    out["keys"].push_back(other.key);
  if (!moment.family.empty()) out["family"] = moment.family;
  if (moment.end != moment.begin && moment.end != WallTime::max()) out["until"] = stage_time(moment.end);
  return out;
}

// A summary is shown when its last repetition is over.
StepPlace place_before(const Sentence& sentence) {
  const Moment& moment = *sentence.moment;
  return is_summary(sentence) ? StepPlace(moment.end, UINT64_MAX) : StepPlace(moment.begin, moment.rank);
}

// After the last of the moments that the sentence tells together.
StepPlace place_after(const Sentence& sentence) {
  StepPlace last = place_before(sentence);
  // These change nothing, and share their place with the scenario's next step.
  if (sentence.moment->is<fact::Check, fact::Silence>()) return last;
  for (const auto& other : sentence.moment->others) last = std::max(last, {other.begin, other.rank});
  return {last.first, last.second == UINT64_MAX ? last.second : last.second + 1};
}

// How long after its moment a step shows the cluster, unless the next sentence comes sooner. A write shows at once,
// but a new pod gets its node first, since the story leaves most bindings out.
Duration settling_of(const Sentence& sentence) {
  const Moment& moment = *sentence.moment;
  if (is_summary(sentence) || moment.is<fact::Check, fact::Silence, fact::Output>()) return 0s;
  if (moment.is_write()) return moment.is<fact::Created>() && moment.key.starts_with("pods/") ? kSettlingOfTurn : 0ms;
  return moment.actor.starts_with("kubelet-sim") ? kSettling : kSettlingOfTurn;
}

// A check that names no object, connection or user would only show the picture once more.
bool has_picture(const Sentence& sentence) {
  if (!sentence.moment) return false;
  const auto* check = sentence.moment->as<fact::Check>();
  const auto names = [check](const char* member) { return !api::text_at(check->drawn, member).empty(); };
  return check == nullptr || names("about") || names("to") || names("command") || names("user");
}

// The name of a scenario's step shares a caption with what the step does, and a pause with the check that ends it.
bool leads_in(const Moment& moment, const Moment& next) {
  return moment.is<fact::Silence>() ? next.is<fact::Check>() : moment.is_step("says");
}

std::vector<const Sentence*> played_sentences(const std::vector<Sentence>& sentences) {
  std::vector<const Sentence*> played;
  std::set<std::string> told;
  for (const Sentence& sentence : sentences) {
    if (!has_picture(sentence)) continue;
    // What a component leaves undone, or tries in vain, is shown once.
    const bool is_in_vain = sentence.moment->is<fact::Decided, fact::Refused>();
    if (!is_in_vain || is_client(sentence.actor) || told.insert(sentence_text(sentence)).second)
      played.push_back(&sentence);
  }
  std::ranges::stable_sort(played, {}, [](const Sentence* sentence) { return place_before(*sentence).first; });
  return played;
}

void add_sentences(const std::vector<const Sentence*>& played, std::vector<PlacedStep>& steps) {
  std::string lead_in;
  for (std::size_t i = 0; i < played.size(); ++i) {
    const Sentence& sentence = *played[i];
    const Sentence* next = i + 1 < played.size() ? played[i + 1] : nullptr;
    if (next && leads_in(*sentence.moment, *next->moment)) {
      lead_in += sentence_text(sentence) + " ";
      continue;
    }
    const StepPlace own = place_after(sentence);
    // The step before tells several moments together, and has already shown a later count.
    if (sentence.moment->is<fact::Endpoints>() && own < steps.back().place) continue;
    StepPlace settled{own.first + settling_of(sentence), 0};
    if (next) settled = std::min(settled, place_before(*next));
    StageStep step{.time = place_before(sentence).first, .kind = "story", .actor = sentence.actor};
    step.about = sentence.moment->key;
    step.text = bounded_caption(std::exchange(lead_in, "") + sentence_text(sentence));
    step.details["moment"] = moment_facts(sentence);
    if (!sentence.quoted.empty()) step.details["output"] = sentence.quoted;
    steps.push_back({std::max({own, settled, steps.back().place}), std::move(step), sentence.moment->id});
  }
}

}  // namespace

void WaitLog::take(const Moment& moment) {
  if (const auto place = places_.find(moment.cause); moment.is<fact::Over>() && place != places_.end()) {
    // The note that a wait has run out comes after what it has waited for.
    json& until = waits_[place->second]["until"];
    until = std::min(until, json(stage_time(moment.begin)));
  }
  const std::int64_t seconds = moment.announced_seconds();
  if (seconds <= 0 || waits_.size() >= kMaxStoryWaits) return;
  places_[moment.id] = waits_.size();
  waits_.push_back({{"about", moment.key},
                    {"rule", drawn_facts_of(moment).facts["rule"]},
                    {"seconds", seconds},
                    {"from", stage_time(moment.begin)},
                    {"until", stage_time(moment.end == WallTime::max() ? moment.begin + 1s * seconds : moment.end)}});
}

std::vector<PlacedStep> story_steps(const StoryToPlay& told, const StoryFrame& frame, bool are_steps_cut) {
  if (!told.story || frame.first_step == WallTime::max()) return {};
  const PlainStory& story = *told.story;
  const auto played = played_sentences(story.sentences);
  const bool is_played = (!frame.is_about_start || are_steps_cut) && !played.empty();
  StageStep opening{.time = story.origin, .kind = "question"};
  opening.details = {{"question", told.question}, {"given", bounded_caption(story.given)}};
  StepPlace beginning{story.origin + kSettling, 0};
  if (!played.empty()) beginning = std::min(beginning, place_before(*played.front()));
  std::vector<PlacedStep> steps;
  steps.push_back({beginning, std::move(opening)});
  if (is_played) add_sentences(played, steps);
  if (told.answer.empty() && !is_played) return steps;
  StageStep ending{.time = std::max(frame.last_step, steps.back().step.time), .kind = "answer", .text = told.answer};
  if (told.answer.empty()) {
    ending.kind = "story";
    ending.text = bounded_caption(story.ending);
  }
  // The final state in words is that at the end of the scenario, after which the cluster may go on.
  const StepPlace end = std::max(steps.back().place, StepPlace{frame.end, UINT64_MAX});
  steps.push_back({told.answer.empty() ? end : StepPlace{WallTime::max(), 0}, std::move(ending)});
  return steps;
}

}  // namespace kubeloop::simulator
