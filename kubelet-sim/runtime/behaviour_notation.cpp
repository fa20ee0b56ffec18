// Reads the notation of behaviours in image rules and annotations, such as "5s exit 1 x2, forever" (behaviour.hpp).
#include <algorithm>
#include <array>

#include "kubelet-sim/runtime/behaviour.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr int kMaxRepeats = 100;
constexpr std::size_t kMaxEntries = 1000;

std::vector<std::string_view> parts_of(std::string_view text, char at) {
  std::vector<std::string_view> parts;
  for (auto part : split(text, at)) {
    if (part = trim(part, " "); !part.empty()) parts.push_back(part);
  }
  return parts;
}

// Parses a list of attempts with `parse_one`. An entry may end with " x3".
template <class T>
std::optional<std::vector<T>> parse_attempts(std::string_view text,
                                             std::optional<T> (*parse_one)(std::string_view entry)) {
  std::vector<T> list;
  for (auto entry : parts_of(text, ',')) {
    int times = 1;
    auto space = entry.rfind(' ');
    if (space != std::string_view::npos && entry.substr(space + 1).starts_with('x')) {
      if (auto count = parse_number<int>(entry.substr(space + 2))) {
        if (*count < 1 || *count > kMaxRepeats) return std::nullopt;
        times = *count;
        entry = trim(entry.substr(0, space), " ");
      }
    }
    auto one = parse_one(entry);
    if (!one || list.size() > kMaxEntries) return std::nullopt;
    list.insert(list.end(), times, *one);
  }
  return list.empty() ? std::nullopt : std::optional(list);
}

std::optional<PullBehaviour> parse_pull(std::string_view text) {
  PullBehaviour pull;
  if (text == "not-found") {
    pull.error = PullError::kNotFound;
  } else if (text == "denied") {
    pull.error = PullError::kDenied;
  } else if (text == "timeout") {
    pull.error = PullError::kTimeout;
  } else if (auto latency = parse_go_duration(text)) {
    pull.latency = *latency;
  } else {
    return std::nullopt;
  }
  return pull;
}

// Parses "90s", "5s exit 1" or "forever" (no duration).
struct TimedExit {
  std::optional<Duration> after;
  int code = 0;
};
std::optional<TimedExit> parse_timed_exit(std::string_view text) {
  TimedExit result;
  auto words = parts_of(text, ' ');
  if (words.size() == 1 && words[0] == "forever") return result;
  if (words.size() != 1 && (words.size() != 3 || words[1] != "exit")) return std::nullopt;
  result.after = parse_go_duration(words[0]);
  if (!result.after) return std::nullopt;
  if (words.size() == 3) result.code = parse_number<int>(words[2]).value_or(1) & 0xff;
  return result;
}

std::optional<RunBehaviour> parse_run(std::string_view text) {
  RunBehaviour run;
  if (text.ends_with(" oom")) {
    run.exit_after = parse_go_duration(trim(text.substr(0, text.size() - 4), " "));
    run.is_oom = true;
    run.exit_code = 137;
    return run.exit_after ? std::optional(run) : std::nullopt;
  }
  auto exit = parse_timed_exit(text);
  if (!exit) return std::nullopt;
  run.exit_after = exit->after;
  run.exit_code = exit->code;
  return run;
}

std::optional<StopBehaviour> parse_stop(std::string_view text) {
  StopBehaviour stop;
  stop.ignores_sigterm = trim(text, " ") == "ignore";
  if (stop.ignores_sigterm) return stop;
  auto exit = parse_timed_exit(text);
  if (!exit || !exit->after) return std::nullopt;
  stop.exit_after = *exit->after;
  stop.exit_code = exit->code;
  return stop;
}

std::optional<HookBehaviour> parse_hook(std::string_view text) {
  auto exit = parse_timed_exit(text);
  if (!exit) return std::nullopt;
  HookBehaviour hook;
  hook.takes = exit->after;
  hook.exit_code = exit->code;
  return hook;
}

std::optional<std::string> parse_error(std::string_view text) {
  return std::string(text == "ok" ? "" : text);
}

// Parses "ok", "fail", "hang", "closed" or "fail 60s-90s, 120s-".
std::optional<ProbeScript> parse_probe(std::string_view text) {
  using Kind = ProbeReply::Kind;
  constexpr std::array kWords = {std::pair("fail", Kind::kFails), std::pair("hang", Kind::kHangs),
                                 std::pair("closed", Kind::kRefuses)};
  ProbeScript script;
  text = trim(text, " ");
  if (text == "ok") return script;
  std::string_view word = text.substr(0, text.find(' '));
  auto found = std::ranges::find(kWords, word, [](const auto& one) { return std::string_view(one.first); });
  if (found == kWords.end()) return std::nullopt;
  ProbeScript::Span span;
  span.reply.kind = found->second;
  auto spans = parts_of(text.substr(word.size()), ',');
  if (spans.empty()) {
    span.to = Duration::max();
    script.spans.push_back(span);
  }
  for (auto one : spans) {
    auto dash = one.find('-');
    if (dash == std::string_view::npos) return std::nullopt;
    auto from = parse_go_duration(trim(one.substr(0, dash), " "));
    auto rest = trim(one.substr(dash + 1), " ");
    auto to = rest.empty() ? std::optional(Duration::max()) : parse_go_duration(rest);
    if (!from || !to) return std::nullopt;
    span.from = *from;
    span.to = *to;
    script.spans.push_back(span);
  }
  return script;
}

// Assigns the parsed value if there is one; returns whether there is.
template <class Target, class T>
bool assign_if_read(Target& target, std::optional<T> read) {
  if (read) target = std::move(*read);
  return read.has_value();
}

// What the notation does not say stays as it was: the size of the image, and how long a failing pull takes.
bool apply_pulls(Behaviour& behaviour, std::string_view text) {
  auto pulls = parse_attempts<PullBehaviour>(text, parse_pull);
  if (!pulls) return false;
  const PullBehaviour before = entry_for(behaviour.pulls, 0);
  for (auto& pull : *pulls) {
    pull.size_bytes = before.size_bytes;
    if (pull.error != PullError::kNone) pull.latency = before.latency;
  }
  behaviour.pulls = std::move(*pulls);
  return true;
}

}  // namespace

const std::vector<std::string>& behaviour_names() {
  static const std::vector<std::string> kNames = {"cpu",     "createError", "liveness", "log",  "memory",
                                                  "message", "postStart",   "preStop",  "pull", "readiness",
                                                  "run",     "startError",  "startup",  "stop", "webhook"};
  return kNames;
}

std::vector<std::string> sandbox_errors(const api::Pod& pod) {
  auto it = pod.metadata.annotations.find("kubeloop.dev/sandboxError");
  if (it == pod.metadata.annotations.end()) return {};
  return parse_attempts<std::string>(it->second, parse_error).value_or(std::vector<std::string>());
}

bool apply_behaviour(Behaviour& behaviour, std::string_view name, std::string_view text) {
  if (name == "cpu" || name == "memory") return behaviour.usage.set(name, text);
  if (name == "pull") return apply_pulls(behaviour, text);
  if (name == "run") return assign_if_read(behaviour.runs, parse_attempts<RunBehaviour>(text, parse_run));
  if (name == "stop") return assign_if_read(behaviour.stop, parse_stop(text));
  if (name == "startup") return assign_if_read(behaviour.startup, parse_probe(text));
  if (name == "liveness") return assign_if_read(behaviour.liveness, parse_probe(text));
  if (name == "readiness") return assign_if_read(behaviour.readiness, parse_probe(text));
  if (name == "postStart") return assign_if_read(behaviour.post_start, parse_hook(text));
  if (name == "preStop") return assign_if_read(behaviour.pre_stop, parse_hook(text));
  if (name == "createError") {
    return assign_if_read(behaviour.create_errors, parse_attempts<std::string>(text, parse_error));
  }
  if (name == "startError") {
    return assign_if_read(behaviour.start_errors, parse_attempts<std::string>(text, parse_error));
  }
  if (name == "message") behaviour.message = text;
  if (name == "log") behaviour.log = text;
  if (name == "webhook") behaviour.webhook = text;
  return name == "message" || name == "log" || name == "webhook";
}

}  // namespace kubeloop::kubelet_sim
