// Runs the script of a simulated shell, or what somebody types into it, and keeps its variables.
#include "kubelet-sim/shell/shell.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kVariableBytes = 100;  // beside its name and value

}  // namespace

Shell::Shell(Process& process, std::string name) : process_(&process), name_(std::move(name)), kind_(kind_of(name_)) {
  scope_.folder = container().folder;
  scope_.parameters = {name_};
  for (const auto& [variable, value] : container().variables) scope_.variables[variable] = ShellVariable{value, true};
}

ShellKind Shell::kind_of(std::string_view name) const {
  if (name == "bash") return ShellKind::kBash;
  if (has_busybox()) return ShellKind::kBusybox;
  const KnownImage* image = container().image;
  return !image || image->has_every_program || image->programs.contains("dash") ? ShellKind::kDash : ShellKind::kBash;
}

bool Shell::has_busybox() const {
  return container().image && container().image->programs.contains("busybox");
}

bool Shell::is_in_main_session() const {
  return container().main() && container().main()->session == process_->session;
}

int Shell::exec_shell(const std::string& name, std::optional<std::string> text, Words parameters,
                      std::string_view options) {
  ShellScope inherited;
  for (auto& [key, one] : scope_.variables) {
    if (one.is_exported) inherited.variables[key] = ShellVariable{std::move(one.value), true};
  }
  inherited.folder = scope_.folder;
  inherited.umask = scope_.umask;
  inherited.variables["PWD"] = ShellVariable{scope_.folder, true};
  inherited.parameters = std::move(parameters);
  scope_ = std::move(inherited);
  count_scope_bytes();
  name_ = scope_.parameters.at(0);
  kind_ = kind_of(name);
  shell_id_ = process_->id();
  began_ = process_->wall();
  status_ = loops_ = tested_ = 0;
  locals_ = nullptr;
  jobs_.clear();
  is_program_ = false;
  for (char letter : options) set_option(letter == 'P' ? "pipefail" : std::string(1, letter), true);
  text ? play_text(*text, true) : play_input();
  return finish();
}

void Shell::play_text(std::string_view text, bool is_whole_process) {
  const auto outer = std::exchange(code_, std::make_shared<Allocation>(container().memory()));
  if (!code_->resize(text.size() * kTreeBytes)) process_->run_out_of_memory();
  process_->work(40 * kScanCost * std::ssize(text));
  const ParsedScript script = parse_script(text, kind_);
  const bool is_valid = !script.is_too_deep && script.unexpected.empty();
  for (const auto& line : script.lines) {
    const bool is_last = is_whole_process && is_valid && line == script.lines.back();
    is_last ? play_last(*line) : play(*line);
  }
  code_ = outer;
  if (script.is_too_deep) abort("the script is nested too deeply");
  if (!is_valid) report_syntax(script);
}

// Runs each command as soon as it has been read. At a terminal, errors and Ctrl-C lead back to the prompt.
void Shell::play_input() {
  constexpr std::size_t kMaxCommandBytes = 256 << 10;
  is_interactive_ = input()->is_terminal;
  process_->handled[SIGINT] = is_interactive_;
  std::string text;
  while (is_live()) {
    if (is_interactive_) write(2, text.empty() ? prompt() : "> ");
    process_->is_interruptible = true;
    const auto line = process_->read_line(*input());
    process_->is_interruptible = false;
    if (line && line->empty()) break;
    text = line ? text + *line : "";
    process_->work(40 * kScanCost * std::ssize(text));
    if (text.size() >= kMaxCommandBytes) return abort("the command is too long");
    if (text.ends_with("\\\n") || parse_script(text, kind_).is_unfinished) continue;
    run_traps();
    play_text(std::exchange(text, ""));
    if (jump_ != Jump::kExit) jump_ = Jump::kNone;
  }
  if (is_live()) play_text(text);
}

std::string Shell::prompt() const {
  if (has_variable("PS1")) return variable("PS1");
  const bool is_root = container().credentials.user == 0;
  const std::string folder = scope_.folder == variable("HOME") ? "~" : scope_.folder, sign = is_root ? "# " : "$ ";
  if (kind_ != ShellKind::kBash) return kind_ == ShellKind::kBusybox ? folder + " " + sign : sign;
  return fmt::format("{}@{}:{}{}", is_root ? "root" : "I have no name!", container().network->hostname, folder, sign);
}

void Shell::report_syntax(const ParsedScript& script) {
  line_ = script.error_line;
  std::string expected = script.expected.empty() ? "" : " (expecting " + script.expected + ")";
  bool is_token = !script.unexpected.contains(' ') || script.unexpected == "end of file";
  if (kind_ == ShellKind::kDash) {
    return abort("Syntax error: " + script.unexpected + (is_token ? " unexpected" : "") + expected);
  }
  if (kind_ == ShellKind::kBusybox) {
    return abort("syntax error: " + (is_token ? "unexpected " + script.unexpected : script.unexpected) + expected);
  }
  abort("syntax error near unexpected token `" + script.unexpected + "'");
}

std::string Shell::error_prefix() const {
  if (kind_ == ShellKind::kBusybox || (kind_ == ShellKind::kBash && input()->is_terminal)) return name_ + ": ";
  return fmt::format(fmt::runtime(kind_ == ShellKind::kDash ? "{}: {}: " : "{}: line {}: "), name_, line_);
}

void Shell::abort(std::string_view text, int code) {
  if (!is_live()) return;
  write(2, error_prefix() + std::string(text) + "\n");
  status_ = code;
  jump_ = is_interactive_ ? Jump::kToPrompt : Jump::kExit;
}

bool Shell::take_step() {
  process_->work(kCommandCost);
  return is_live();
}

void Shell::use_memory(std::size_t bytes) {
  command_bytes_ += bytes;
  process_->hold(scope_bytes_ + local_bytes_ + command_bytes_);
  process_->work(kScanCost * static_cast<std::int64_t>(bytes));
}

void Shell::set_memory(std::size_t bytes) {
  command_bytes_ = bytes;
  use_memory(0);
}

void Shell::assign(const std::string& name, std::string value) {
  auto& variable = scope_.variables[name];
  if (variable.is_fixed) return abort(name + ": is read only");
  added_bytes_ += kVariableBytes + name.size() + value.size();
  variable.value.swap(value);
  variable.is_exported |= scope_.exports_all;
  if (added_bytes_ > scope_bytes_ / 2 + kPipeBytes) count_scope_bytes();
}

void Shell::count_scope_bytes() {
  scope_bytes_ = added_bytes_ = 0;
  for (const auto& [name, one] : scope_.variables) scope_bytes_ += kVariableBytes + name.size() + one.value.size();
  for (const auto& parameter : scope_.parameters) scope_bytes_ += kVariableBytes + parameter.size();
  for (const auto& trap : scope_.traps) scope_bytes_ += trap.second.size();
  scan(scope_.variables.size() + scope_.parameters.size());
  use_memory(0);
}

// Gives variables their earlier values back.
void Shell::restore(Locals& locals) {
  for (auto local = locals.rbegin(); local != locals.rend(); ++local) {
    if (local->second) {
      scope_.variables[local->first] = std::move(*local->second);
    } else {
      scope_.variables.erase(local->first);
    }
  }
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

std::string Shell::variable(std::string_view name) const {
  if (!name.empty() && is_digit(name[0])) {
    std::size_t number = 0;
    for (char c : name.substr(0, 5)) number = number * 10 + static_cast<std::size_t>(c - '0');
    return number < scope_.parameters.size() ? scope_.parameters[number] : "";
  }
  if (auto it = scope_.variables.find(name); it != scope_.variables.end())
    return scan(it->second.value.size() / 10), it->second.value;
  if (name == "?") return std::to_string(status_);
  if (name == "#") return std::to_string(scope_.parameters.size() - 1);
  if (name == "$") return std::to_string(shell_id_);
  if (name == "!") return last_job_ == 0 ? "" : std::to_string(last_job_);
  if (name == "-") return std::string(scope_.stops_at_errors ? "e" : "") + (scope_.stops_at_unset ? "u" : "");
  if (name == "RANDOM" && kind_ != ShellKind::kDash) return std::to_string(container().rng.below(32768));
  if (name == "SECONDS" && kind_ == ShellKind::kBash) return std::to_string((process_->wall() - began_) / 1s);
  return "";
}

bool Shell::has_variable(std::string_view name) const {
  if (scope_.variables.contains(name)) return true;
  if (name == "?" || name == "#" || name == "$" || name == "-") return true;
  if (!name.empty() && is_digit(name[0])) {
    return name.size() < 5 && std::stoul(std::string(name)) < scope_.parameters.size();
  }
  return !variable(name).empty();
}

}  // namespace kubeloop::kubelet_sim
