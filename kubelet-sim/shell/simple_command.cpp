// Plays one command with its assignments and redirections, and finds out what its first word is: a part of the shell, a
// function, a program that runs another one, a usual command, or any other program.
#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "kubelet-sim/shell/arithmetic.hpp"
#include "kubelet-sim/shell/commands.hpp"
#include "kubelet-sim/shell/expansion.hpp"
#include "kubelet-sim/shell/shell.hpp"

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
  if (!has_budget()) return;
  line_ = node.line;
  substituted_status_ = 0;
  Words line = Expander(*this).fields(node.words);
  if (!is_live()) return;
  std::optional<decltype(scope_.streams)> streams;
  if (!node.redirects.empty()) streams = scope_.streams;
  if (streams && !redirect(node.redirects)) {
    scope_.streams = std::move(*streams);
    bool is_own = !line.empty() && std::ranges::find(kKeepAssignments, line[0]) != kKeepAssignments.end();
    if (is_own && kind_ == ShellKind::kDash) jump_ = Jump::kExit;
    return check_status();
  }
  std::string shown;
  std::vector<std::pair<std::string, std::optional<ShellVariable>>> changed;
  for (const auto& [name, word] : node.assignments) {
    std::string value = Expander(*this).text(word);
    if (!is_live()) return;
    if (scope_.shows_commands) shown += name + "=" + quoted_word(value) + " ";
    if (!line.empty()) {
      auto old = scope_.variables.find(name);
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
    if (streams) scope_.streams = std::move(*streams);
    return check_status();
  }
  int status = run(line);
  if (jump_ == Jump::kNone) status_ = status;
  if (std::ranges::find(kKeepAssignments, line[0]) == kKeepAssignments.end()) {
    for (auto& [name, old] : changed) {
      if (old) {
        scope_.variables[name] = std::move(*old);
      } else {
        scope_.variables.erase(name);
      }
    }
  }
  if (streams && line[0] != "exec") scope_.streams = std::move(*streams);
  check_status();
}

void Shell::assign(const std::string& name, std::string value) {
  auto& variable = scope_.variables[name];
  if (variable.is_fixed) return abort(name + ": is read only");
  use_memory(value.size());
  variable.value = std::move(value);
  variable.is_exported |= scope_.exports_all;
}

int Shell::call_function(ShellTree function, const Words& line) {
  Words parameters = {scope_.parameters.empty() ? name_ : scope_.parameters[0]};
  parameters.insert(parameters.end(), line.begin() + 1, line.end());
  std::swap(scope_.parameters, parameters);
  Locals locals;
  auto* outer = std::exchange(locals_, &locals);
  int loops = std::exchange(loops_, 0);
  status_ = 0;
  play(*function);
  if (jump_ == Jump::kReturn) jump_ = Jump::kNone;
  loops_ = loops;
  locals_ = outer;
  for (auto local = locals.rbegin(); local != locals.rend(); ++local) {
    if (local->second) {
      scope_.variables[local->first] = std::move(*local->second);
    } else {
      scope_.variables.erase(local->first);
    }
  }
  scope_.parameters = std::move(parameters);
  return status_;
}

bool Shell::has_program(std::string_view name) const {
  const auto* image = around_.image;
  if (name.contains('/') && (files_.state(absolute(name), now_) == VirtualFiles::State::kFile || has_added_file(name)))
    return true;
  if (has_installed()) return true;
  if (image) return image->has_program(name);
  // Only of an image with a name can one think that it contains every program.
  return !around_.container->image.empty() || find_command(name) || (is_usual_program(name) && name != "[[");
}

int Shell::run(const Words& line) {
  struct Level {
    int& depth;
    ~Level() { --depth; }
  } level{++depth_};
  constexpr int kMostCalls = 500;
  if (line.empty() || !is_live()) return status_;
  if (depth_ > kMostCalls) {
    is_out_of_budget_ = true;
    wait_forever();
    return 0;
  }
  const std::string& name = line[0];
  if (auto builtin = find_special_builtin(name, kind_)) return builtin(*this, line);
  if (auto it = scope_.functions.find(name); it != scope_.functions.end()) return call_function(it->second, line);
  if (auto builtin = find_builtin(name, kind_)) return builtin(*this, line);
  if (name.empty() || (name.contains('/') && has_folder(name))) {
    return fail(error_prefix() + name + ": Permission denied", name.empty() ? 127 : 126);
  }
  if (!has_program(name)) {
    write(2, kind_ == ShellKind::kBash ? fmt::format("{}{}: command not found\n", error_prefix(), name)
                                       : fmt::format("{}{}: not found\n", error_prefix(), name));
    return 127;
  }
  const auto* image = around_.image;
  bool is_server = image && (image->servers.contains(name) || image->servers.contains(base_name(name)));
  if (auto command = is_server ? nullptr : find_command(base_name(name))) return command(*this, line);
  std::string path = absolute(name);
  if (name.contains('/') && files_.state(path, now_) == VirtualFiles::State::kFile) {
    if (!executables_.contains(path)) return write(2, error_prefix() + name + ": Permission denied\n"), 126;
    return run_shell(name_, text_of_file(path), line);
  }
  return apply(run_program(*this, line));
}

int Shell::run_shell(const std::string& name, std::string_view text, Words parameters, std::string_view options) {
  int status = 0, tested = std::exchange(tested_, 0);
  std::string outer_name = std::exchange(name_, parameters[0]);
  ShellKind kind = std::exchange(kind_, kind_of(name));
  int process = std::exchange(process_, process_ == 0 ? (around_.main ? 20 : 1) : process_ + 30);
  in_subshell([&] {
    std::erase_if(scope_.variables, [](const auto& one) { return !one.second.is_exported; });
    for (auto& [_, variable] : scope_.variables) variable.is_fixed = false;
    scope_.functions.clear();
    for (std::string_view option : {"e", "u", "x", "f", "a", "pipefail"}) set_option(option, false);
    for (char letter : options) set_option(letter == 'P' ? "pipefail" : std::string(1, letter), true);
    scope_.parameters = std::move(parameters);
    int loops = std::exchange(loops_, 0);
    status_ = 0;
    play_text(text);
    loops_ = loops;
    if (jump_ != Jump::kForever) run_trap("EXIT");
    status = status_;
  });
  tested_ = tested;
  name_ = std::move(outer_name);
  kind_ = kind;
  process_ = process;
  return status & 0xff;
}

// Returns false if the shell does not know it.
bool Shell::set_option(std::string_view name, bool is_on) {
  if (name == "pipefail" && kind_ == ShellKind::kDash) return false;
  if (name == "e" || name == "errexit") scope_.stops_at_errors = is_on;
  if (name == "u" || name == "nounset") scope_.stops_at_unset = is_on;
  if (name == "x" || name == "xtrace") scope_.shows_commands = is_on;
  if (name == "f" || name == "noglob") scope_.has_no_globs = is_on;
  if (name == "a" || name == "allexport") scope_.exports_all = is_on;
  if (name == "pipefail") scope_.fails_with_any = is_on;
  return true;
}

int Shell::run_without_functions(const Words& line) {
  auto function = scope_.functions.extract(line[0]);
  int status = run(line);
  if (!function.empty()) scope_.functions.insert(std::move(function));
  return status;
}

int Shell::run_limited(const Words& line, Duration limit) {
  Duration began = now_;
  std::size_t printed = out_.printed.size();
  int status = run(line);
  bool is_late = jump_ == Jump::kForever || now_ - began > limit;
  if (!is_late || is_out_of_budget_) return status;
  jump_ = Jump::kNone;
  now_ = began + limit;
  for (std::size_t i = printed; i < out_.printed.size(); ++i) {
    if (out_.printed[i].at > now_) out_.printed[i].text.clear();
  }
  complete_ = out_.printed.size();
  out_.cycle = Duration(0);
  return 124;
}

std::int64_t Shell::calculated(std::string_view expression) {
  ArithmeticVariables variables;
  variables.get = [this](std::string_view name) { return variable(name); };
  variables.set = [this](const std::string& name, std::int64_t value) { assign(name, std::to_string(value)); };
  variables.has_steps = kind_ != ShellKind::kDash;
  auto result = calculate(expression, variables);
  if (!result.error.empty()) abort(result.error);
  return result.value;
}

}  // namespace kubeloop::kubelet_sim
