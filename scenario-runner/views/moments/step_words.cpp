// The sentences of a scenario's steps and checks, and of what the record itself shows. Declared in moment_words.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "clusters/flow/reason_words.hpp"
#include "scenario-runner/views/moments/moment_words.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"

namespace kubeloop::simulator {
namespace {

// The placeholders are those of clusters/flow/rules/rule_words.hpp.
struct StepSentence {
  std::string_view rule;
  std::string_view predicate;
  std::string_view subject{};  // "": the user
};

constexpr auto kStepSentences = std::to_array<StepSentence>({
    {"says", "says: {text}", "the scenario"},
    {"does", "takes the step: {text}", "the scenario"},
    {"runs", "runs `{text}`"},
    {"applies-again", "applies the same manifests again"},
    {"drains", "drains {names}"},
    {"undoes", "undoes the last rollout of {object}"},
    {"node-stops", "stops without notice{starting?, while it starts }: its kubelet sends no more heartbeats",
     "{object}"},
    {"node-starts", "starts, and its kubelet sends heartbeats", "{object}"},
    {"kills", "kills {text}{peers?, }{effect?, so }", "the scenario"},
    {"starts", "starts {text} again", "the scenario"},
    {"fault", "strikes: {text}", "a fault"},
    {"confirms", "confirms: {text}", "a check"},
    {"always", "confirms that all the time: {text}", "a check"},
    {"never", "confirms that at no time: {text}", "a check"},
    {"fails", "fails, because this is not true: {text}", "a check"},
    {"fails-never", "fails, because this is true: {text}", "a check"},
    {"times-out", "fails, because this has not happened in time: {text}", "a check"},
});

void word_rule_of_step(const Moment& moment, const fact::Step& step, MomentWords& words) {
  constexpr std::size_t kNamedStartingPods = 3;
  const auto* row = std::ranges::find(kStepSentences, step.rule, &StepSentence::rule);
  if (row == kStepSentences.end()) return;
  const std::string starting = step.starting.size() > kNamedStartingPods ? fmt::format("{} pods", step.starting.size())
                                                                         : list_in_words(step.starting);
  const nlohmann::json values = {{"object", objects_in_words(moment)},
                                 {"names", names_in_words(moment)},
                                 {"text", step.text},
                                 {"peers", step.peers},
                                 {"effect", step.effect},
                                 {"starting", starting}};
  if (!row->subject.empty()) words.subject = filled_sentence(row->subject, values);
  words.predicate = filled_sentence(row->predicate, values);
}

MomentWords words_of_silence(const fact::Silence& silence) {
  MomentWords words{"no component", "decides anything new for " + span_in_words(silence.quiet)};
  if (silence.expired_events > 0) {
    words.remark = fmt::format("Meanwhile, the API server deletes {} {} expired.", silence.expired_events,
                               silence.expired_events == 1 ? "Event that has" : "Events that have");
  }
  return words;
}

MomentWords words_of_no_effect(const Moment& moment, const fact::NoEffect& facts) {
  if (!facts.is_bare_pod) return {"no component", "has since recorded a decision about " + objects_in_words(moment)};
  return {"no controller", "has replaced " + names_in_words(moment) + ": a pod without an owner stays gone"};
}

}  // namespace

void word_step(const Moment& moment, MomentWords& words) {
  if (const auto* step = moment.as<fact::Step>()) word_rule_of_step(moment, *step, words);
  if (const auto* check = moment.as<fact::Check>()) word_rule_of_step(moment, {check->rule, check->text}, words);
  if (const auto* output = moment.as<fact::Output>())
    words = output->is_of_kubectl ? MomentWords{"kubectl", "prints:"} : MomentWords{"the step", "shows:"};
  if (const auto* silence = moment.as<fact::Silence>()) words = words_of_silence(*silence);
  if (const auto* none = moment.as<fact::NoEffect>()) words = words_of_no_effect(moment, *none);
  if (const auto* loop = moment.as<fact::Loop>()) words = {loop->subject, loop->predicate};
  if (moment.is<fact::Gap>())
    words = {"the record", "has a gap here: more events occurred than the API server could keep"};
}

}  // namespace kubeloop::simulator
