// Plays one command with its assignments and redirections, and finds out what its first word is: a part of the shell, a
// function, or a program.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "kubelet-sim/shell/arithmetic.hpp"
#include "kubelet-sim/shell/commands/commands.hpp"
#include "kubelet-sim/shell/expansion.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// They stay in effect when one of these commands follows them.
constexpr std::array<std::string_view, 13> kKeepAssignments = {
    ":", ".", "break", "continue", "eval", "exec", "exit", "export", "readonly", "return", "set", "shift", "unset"};

// "a b" -> "'a b'", as `set -x` shows it.
std::string quoted_word(const std::string& word) {
  bool is_plain = !word.empty() && word.find_first_of(" \t\n'\"\\$`*?[]<>|&;()#~") == std::string::npos;
  return is_plain ? word : "'" + word + "'";
}

}  // namespace

void Shell::play_simple(const ShellNode& node) {
  if (!take_step()) return;
  line_ = node.line;
  substituted_status_ = 0;
  Words line = Expander(*this).fields(node.words);
  if (!is_live()) return;
  std::optional<Streams> streams;
  if (!node.redirects.empty()) streams = process_->streams;
  if (streams && !redirect(node.redirects)) {
    process_->streams = std::move(*streams);
    bool is_own = !line.empty() && std::ranges::find(kKeepAssignments, line[0]) != kKeepAssignments.end();
    if (is_own && kind_ == ShellKind::kDash && !is_interactive_) jump_ = Jump::kExit;
    return check_status();
  }
  std::string shown;
  Locals changed;
  for (const auto& [name, word] : node.assignments) {
    std::string value = Expander(*this).text(word);
    if (!is_live()) return;
    if (scope_.shows_commands) shown += name + "=" + quoted_word(value) + " ";
    if (!line.empty()) {
      auto old = scope_.variables.find(name);
      use_memory(variable(name).size());
      changed.emplace_back(name, old == scope_.variables.end() ? std::nullopt : std::optional(old->second));
    }
    assign(name, std::move(value));
    if (!line.empty()) scope_.variables[name].is_exported = true;
  }
  if (scope_.shows_commands) {
    for (const auto& word : line) shown += quoted_word(word) + " ";
    if (!shown.empty()) shown.pop_back();
    write(2, "+ " + shown + "\n");
  }
  if (line.empty()) {
    if (is_live()) status_ = substituted_status_;
    if (streams) process_->streams = std::move(*streams);
    return check_status();
  }
  has_write_error_ = false;
  const bool is_last = &node == last_ && scope_.traps.empty();
  if (is_last || line[0] == "exec") streams.reset();  // so that a pipe that nobody writes any more is closed
  const int status = run(line, is_last);
  if (is_program_) return;
  if (is_live()) status_ = std::exchange(has_write_error_, false) ? 1 : status;
  if (std::ranges::find(kKeepAssignments, line[0]) == kKeepAssignments.end()) restore(changed);
  if (streams) process_->streams = std::move(*streams);
  check_status();
}

int Shell::call_function(ShellTree function, const Words& line) {
  Words parameters = {scope_.parameters.empty() ? name_ : scope_.parameters[0]};
  parameters.insert(parameters.end(), line.begin() + 1, line.end());
  std::swap(scope_.parameters, parameters);
  Locals locals;
  auto* outer = std::exchange(locals_, &locals);
  int loops = std::exchange(loops_, 0);
  const std::size_t local_bytes = local_bytes_;
  status_ = 0;
  play(*function);
  if (jump_ == Jump::kReturn) jump_ = Jump::kNone;
  loops_ = loops;
  locals_ = outer;
  local_bytes_ = local_bytes;
  restore(locals);
  scope_.parameters = std::move(parameters);
  return status_;
}

int Shell::run(const Words& line) {
  descend();
  const int status = run(line, false);
  --depth_;
  return status;
}

int Shell::run(const Words& line, bool is_last) {
  if (line.empty() || !is_live()) return status_;
  if (!is_program_) {
    if (auto builtin = find_special_builtin(line[0], kind_)) return builtin(*this, line);
    if (auto it = scope_.functions.find(line[0]); it != scope_.functions.end()) return call_function(it->second, line);
    if (auto builtin = find_builtin(line[0], kind_)) return builtin(*this, line);
  }
  if (!is_last) return run_child(fork([line](Shell& child) { return child.exec(line); }));
  status_ = exec(line);
  jump_ = Jump::kExit;
  is_program_ = true;
  return status_;
}

int Shell::run_without_functions(const Words& line) {
  auto function = scope_.functions.extract(line[0]);
  int status = run(line);
  if (!function.empty()) scope_.functions.insert(std::move(function));
  return status;
}

std::int64_t Shell::calculated(std::string_view expression) {
  scan(10 * expression.size());
  ArithmeticVariables variables;
  variables.get = [this](std::string_view name) { return variable(name); };
  variables.set = [this](const std::string& name, std::int64_t value) { assign(name, std::to_string(value)); };
  variables.has_steps = kind_ != ShellKind::kDash;
  auto result = calculate(expression, variables);
  if (!result.error.empty()) abort(result.error);
  return result.value;
}

}  // namespace kubeloop::kubelet_sim
