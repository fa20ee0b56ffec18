// Writes steps as JSON, and makes those that do not come from the flow log.
#include "features/web/stage/step.hpp"

#include "scenario-runner/views/moments/moment_words.hpp"
#include "scenario-runner/views/moments/plain_words.hpp"
#include "scenario-runner/views/story/ascii_json.hpp"

namespace kubeloop::simulator {

std::int64_t stage_time(WallTime time) {
  return time.time_since_epoch() / std::chrono::microseconds(1);
}

std::string step_text(StageStep step) {
  nlohmann::json out = std::move(step.details);
  out["t"] = stage_time(step.time);
  out["kind"] = step.kind;
  if (!step.actor.empty()) out["actor"] = step.actor;
  if (!step.text.empty()) out["text"] = step.text;
  if (!step.about.empty()) out["about"] = step.about;
  if (step.is_quiet) out["quiet"] = true;
  if (step.revision != 0) out["rev"] = step.revision;
  if (step.cause != 0) out["cause"] = step.cause;
  if (step.clears) out["clears"] = true;
  for (auto& [key, card] : step.sets) out["sets"][key] = std::move(card);
  return ascii_json(out);
}

std::string bounded_caption(const std::string& text) {
  constexpr std::size_t kLongest = 1000;  // bytes; messages of users' webhooks and containers can be part of it
  return text.size() > kLongest ? text.substr(0, kLongest) + " ..." : text;
}

std::string full_sentence(const std::string& subject, const std::string& predicate) {
  return bounded_caption(sentence_text({subject, predicate}));
}

std::string caption_of(const Moment& moment) {
  return bounded_caption(sentence_text(words_of(moment)));
}

StageStep remark_step(WallTime time, std::string text) {
  return {.time = time, .kind = "remark", .text = std::move(text)};
}

StageStep switch_step(WallTime time, const std::string& name, bool is_on) {
  constexpr std::string_view kNodes = "nodes/";
  const bool is_node = name.starts_with(kNodes);
  std::string subject = "the process " + name;
  if (is_node) subject = "the kubelet of " + name.substr(kNodes.size());
  if (name == "apiserver" || name == "scheduler" || name == "controller-manager") subject = actor_in_words(name);
  const char* stops = is_node ? "stops sending heartbeats, without notice" : "has stopped";
  StageStep step = remark_step(time, full_sentence(subject, is_on ? "runs again" : stops));
  if (is_node) step.about = name;
  step.sets[std::string(kOffKey) + name] = is_on ? nlohmann::json() : nlohmann::json::object();
  return step;
}

void add_wait(StageStep& step, const char* rule, Duration length, Duration longest) {
  step.details["wait"] = {{"rule", rule}, {"seconds", length / 1s}, {"until", stage_time(step.time + longest)}};
}

}  // namespace kubeloop::simulator
