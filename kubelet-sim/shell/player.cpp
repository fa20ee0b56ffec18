// Plays lists, conditions and loops, and recognises loops that never end.
#include <algorithm>
#include <array>

#include "kubelet-sim/shell/expansion.hpp"
#include "kubelet-sim/shell/patterns.hpp"
#include "kubelet-sim/shell/shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::int64_t kMaxSteps = 16'000;         // a script that runs more commands is taken for one that never ends,
constexpr std::int64_t kMaxPlayedSteps = 100'000;  // or when its loops are to be played for a certain time
constexpr int kMaxDepth = 600;                     // of blocks, functions and substitutions in each other

// Whether the condition always has the same result: "true", ":", "sleep 5", "[ 1 ]".
bool is_constant(const ShellNode& condition) {
  static constexpr std::array<std::string_view, 5> kConstants = {"true", ":", "sleep", "false", "["};
  if (condition.parts.empty()) return false;
  const ShellNode& last = *condition.parts.back();
  if (last.kind != ShellNode::Kind::kSimple || last.words.empty()) return false;
  auto is_text = [](const ShellWord& word) {
    return word.size() == 1 && word[0].kind == WordPart::Kind::kText && !word[0].text.starts_with('-');
  };
  return std::ranges::find(kConstants, last.words[0][0].text) != kConstants.end() &&
         std::ranges::all_of(last.words, is_text);
}

}  // namespace

void Shell::play(const ShellNode& node) {
  if (!is_live()) return;
  struct Level {
    int& depth;
    ~Level() { --depth; }
  } level{++depth_};
  if (depth_ > kMaxDepth) {
    is_out_of_budget_ = true;
    return wait_forever();
  }
  if (node.kind == ShellNode::Kind::kSimple) return play_simple(node);
  std::optional<decltype(scope_.streams)> streams;
  if (!node.redirects.empty()) {
    line_ = node.line;
    streams = scope_.streams;
    if (!redirect(node.redirects)) {
      scope_.streams = std::move(*streams);
      return check_status();
    }
  }
  play_block(node);
  if (streams) scope_.streams = std::move(*streams);
}

void Shell::play_block(const ShellNode& node) {
  switch (node.kind) {
    case ShellNode::Kind::kSimple:
      break;
    case ShellNode::Kind::kPipe:
      play_pipe(node);
      check_status();
      break;
    case ShellNode::Kind::kNot:
      play_condition(*node.parts[0]);
      if (is_live()) status_ = status_ == 0 ? 1 : 0;
      break;
    case ShellNode::Kind::kAndOr:
      play_and_or(node);
      break;
    case ShellNode::Kind::kList:
      play_list(node);
      break;
    case ShellNode::Kind::kGroup:
      play(*node.parts[0]);
      break;
    case ShellNode::Kind::kSubshell:
      in_subshell([&] { play(*node.parts[0]); });
      check_status();
      break;
    case ShellNode::Kind::kIf:
      play_if(node);
      break;
    case ShellNode::Kind::kLoop:
      play_loop(node);
      break;
    case ShellNode::Kind::kFor:
      play_for(node);
      break;
    case ShellNode::Kind::kCase:
      play_case(node);
      break;
    case ShellNode::Kind::kFunction:
      scope_.functions[node.name] = node.parts[0];
      status_ = 0;
      break;
  }
}

// With `set -e`, a command that fails ends the shell.
void Shell::check_status() {
  if (status_ != 0 && scope_.stops_at_errors && tested_ == 0 && is_live()) jump_ = Jump::kExit;
}

void Shell::play_list(const ShellNode& node) {
  for (std::size_t i = 0; i < node.parts.size() && is_live(); ++i) {
    node.joints[i] == "&" ? play_background(*node.parts[i]) : play(*node.parts[i]);
  }
}

void Shell::play_condition(const ShellNode& node) {
  ++tested_;
  play(node);
  --tested_;
}

void Shell::play_and_or(const ShellNode& node) {
  for (std::size_t i = 0; i < node.parts.size() && is_live(); ++i) {
    if (i > 0 && (status_ == 0) != (node.joints[i] == "&&")) continue;
    i + 1 < node.parts.size() ? play_condition(*node.parts[i]) : play(*node.parts[i]);
  }
}

void Shell::play_if(const ShellNode& node) {
  std::size_t i = 0;
  for (; i + 1 < node.parts.size(); i += 2) {
    play_condition(*node.parts[i]);
    if (!is_live()) return;
    if (status_ == 0) return play(*node.parts[i + 1]);
  }
  status_ = 0;
  if (i < node.parts.size()) play(*node.parts[i]);
}

// After a round, or a part of it: whether the loop is over.
bool Shell::leaves_loop() {
  bool is_for_this = (jump_ == Jump::kBreak || jump_ == Jump::kContinue) && --jump_levels_ == 0;
  if (!is_for_this) return jump_ != Jump::kNone;
  return std::exchange(jump_, Jump::kNone) == Jump::kBreak;
}

void Shell::play_loop(const ShellNode& node) {
  Duration first_at = now_, first_round{};
  int status = 0, round = 1;
  ++loops_;
  for (; is_live() && has_budget(); ++round) {
    Duration began = now_;
    std::size_t before = fingerprint(), written = written_;
    asked_host_.clear();
    play_condition(*node.parts[0]);
    if (leaves_loop()) break;
    // Until the host answers, the condition does not hold.
    bool is_answered = around_.hosts_answer_from && now_ >= *around_.hosts_answer_from;
    std::string waits_for = is_answered ? "" : asked_host_;
    if ((status_ == 0) == node.is_until && waits_for.empty()) break;
    play(*node.parts[1]);
    status = status_;
    if (leaves_loop()) break;
    if (node.parts.size() > 2) play(*node.parts[2]);
    if (round == 1) first_round = now_ - first_at;

    bool is_fixed = !node.may_leave && !scope_.stops_at_errors && is_constant(*node.parts[0]);
    bool is_same = fingerprint() == before && looked_at_clock_ < began && !is_later_different(began);
    bool is_stuck = waits_for.empty() ? is_fixed || is_same : !around_.hosts_answer_from;
    if (is_stuck && out_.cycle == Duration(0)) {
      out_.cycle_from = began;
      out_.cycle = now_ - began;
      out_.waits_for = waits_for;
    }
    // Only the end of the wait matters, not the rounds until then, unless somebody reads the log.
    if (!waits_for.empty() && around_.hosts_answer_from && around_.play_until == Duration(0) && now_ > began &&
        now_ < *around_.hosts_answer_from) {
      Duration length = now_ - began;
      now_ += (*around_.hosts_answer_from - now_) / length * length;
    }
    if (is_stuck && round >= least_rounds_ && (now_ >= around_.play_until || now_ == began)) {
      is_writing_on_ = written_ > written;
      wait_forever();
    }
  }
  --loops_;
  if (is_out_of_budget_ && round > 1 && first_round > Duration(0)) {
    out_.cycle_from = first_at;
    out_.cycle = first_round;
  }
  if (is_live()) status_ = status;
}

void Shell::play_for(const ShellNode& node) {
  Words values = scope_.parameters;
  if (node.is_over_words) {
    values = Expander(*this).fields(node.words);
  } else if (!values.empty()) {
    values.erase(values.begin());
  }
  int status = 0;
  ++loops_;
  for (const auto& value : values) {
    if (!is_live() || !has_budget()) break;
    assign(node.name, value);
    play(*node.parts[0]);
    status = status_;
    if (leaves_loop()) break;
  }
  --loops_;
  if (is_live()) status_ = status;
}

void Shell::play_case(const ShellNode& node) {
  std::string text = Expander(*this).text(node.words[0]);
  status_ = 0;
  for (std::size_t i = 0; i < node.patterns.size() && is_live(); ++i) {
    bool is_match = std::ranges::any_of(
        node.patterns[i], [&](const ShellWord& word) { return matches_pattern(Expander(*this).pattern(word), text); });
    if (is_match) return play(*node.parts[i]);
  }
}

// A loop after which this is the same has changed nothing.
std::size_t Shell::fingerprint() const {
  std::size_t hash = files_.fingerprint();
  auto add = [&](std::string_view text) { hash = (hash ^ std::hash<std::string_view>()(text)) * 0x100000001b3; };
  for (const auto& [name, variable] : scope_.variables) {
    add(name);
    add(variable.value);
  }
  for (const auto& parameter : scope_.parameters) add(parameter);
  add(scope_.folder);
  if (const auto& input = scope_.streams[0]) hash += input->piece * 31 + input->offset;
  return hash + scope_.parameters.size();
}

// Whether something changes after `from` without this command: a file that another one writes, a server that starts.
bool Shell::is_later_different(Duration from) const {
  auto has_later = [](const std::vector<Listener>& listeners, Duration now) {
    return std::ranges::any_of(listeners, [&](const Listener& one) {
      return one.from > now || (one.sick_from > now && one.sick_from != Duration::max());
    });
  };
  if (files_.changes_after(from) || has_later(out_.listeners, from)) return true;
  if (!around_.main) return false;
  const Timeline& main = *around_.main;
  Duration now = around_.main_time + from;
  return has_later(main.listeners, now) || (!main.files.empty() && main.files.back().at + main.cycle > now) ||
         (!main.files_by_others.empty() && main.files_by_others.back().at > now);
}

bool Shell::has_budget() {
  // All that it has stored, printed or read, whether it is still there or not.
  constexpr std::size_t kMostMemory = 16'000'000, kMostRead = 64'000'000;
  bool is_for_log = around_.play_until > Duration(0);
  bool is_within = ++steps_ <= (is_for_log ? kMaxPlayedSteps : kMaxSteps) && memory_ <= kMostMemory && read_ <= kMostRead;
  if (is_within || jump_ == Jump::kForever) return is_within;
  is_out_of_budget_ = true;
  wait_forever();
  return false;
}

void Shell::use_memory(std::size_t bytes) {
  memory_ += bytes;
  --steps_;
  has_budget();
}

}  // namespace kubeloop::kubelet_sim
