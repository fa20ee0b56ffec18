// Runs the script of a simulated shell, or what somebody types into it, and keeps its variables.
#include "libs/os/shell/shell.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "libs/base/text.hpp"
#include "libs/os/images/contents.hpp"
#include "libs/os/kernel/made_up.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/prompt.hpp"
#include "libs/os/shell/prompt_refusals.hpp"

namespace kubeloop::kubelet_sim {

Shell::Shell(Process& process, std::string name) : process_(&process), name_(std::move(name)), kind_(kind_of(name_)) {
  scope_.folder = container().folder;
  scope_.parameters = {name_};
  scope_.variables = ScopeVariables(container().variables);
  if (const auto text = container().variables.find(kUnknownVariables))
    unset_guess_ = std::make_shared<const std::string>(*text);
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
  inherited.variables = scope_.variables.take_exported();
  kind_ = kind_of(name);
  for (const auto& function : is_bash() ? scope_.exported_functions : inherited.exported_functions) {
    if (auto found = scope_.functions.extract(function)) inherited.functions.insert(std::move(found));
  }
  if (is_bash()) inherited.exported_functions = std::move(scope_.exported_functions);
  inherited.folder = scope_.folder;
  inherited.umask = scope_.umask;
  inherited.variables["PWD"] = ShellVariable{scope_.folder, true};
  inherited.parameters = std::move(parameters);
  scope_ = std::move(inherited);
  count_scope_bytes();
  name_ = scope_.parameters.at(0);
  script_file_ = is_bash() && text && !options.contains(" c ") ? name_.substr(0, kMaxPathBytes) : "";
  calls_.clear();
  outer_jobs_.clear();
  is_in_trap_ = false;
  shell_id_ = process_->id();
  began_ = process_->stamp();
  status_ = loops_ = tested_ = 0;
  locals_ = nullptr;
  jobs_.clear();
  is_program_ = false;
  for (const auto option : split(options, ' ')) {
    const bool is_known = option.empty() || option == "c" || option == "s" || set_option(option, true);
    if (!is_known && option != "pipefail") refuse_unknown(*this, name, fmt::format("the option {}", option));
  }
  // With -c, ash and dash catch SIGINT, so Ctrl-C ends them even as process 1.
  if (shell_id_ == 1 && !is_bash() && options.contains(" c ")) process_->handled.set(SIGINT);
  text ? play_text(*text, Text::kWholeProcess) : play_input();
  return finish();
}

void Shell::play_text(std::string_view text, Text origin) {
  if (process_->guess && origin != Text::kInput && !is_in_trap_) branch_guess_ = process_->guess;
  const auto outer = std::exchange(code_, std::make_shared<Allocation>(container().memory()));
  if (!code_->resize(text.size() * kTreeBytes)) process_->run_out_of_memory();
  process_->work(40 * kScanCost * std::ssize(text));
  const ParsedScript script = parse_script(text, kind_, is_bash() && origin == Text::kEvaluated ? line_ : 1);
  const bool is_valid = !script.is_too_deep && script.unexpected.empty();
  for (const auto& line : script.lines) {
    const bool is_last = origin == Text::kWholeProcess && is_valid && line == script.lines.back();
    is_last ? play_last(*line) : play(*line);
    if (jump_ == Jump::kToNextLine) jump_ = Jump::kNone;
  }
  code_ = outer;
  if (!is_live()) return;
  if (script.is_too_deep) abort("the script is nested too deeply");
  if (!is_valid && !is_bash() && !container().image && parse_script(text, ShellKind::kBash, 1).unexpected.empty())
    assume(*process_, "the sh of the image is assumed to be dash, not bash");
  if (!is_valid) report_syntax(script);
  if (is_bash() && (origin == Text::kFile || origin == Text::kEvaluated)) jump_ = Jump::kNone;
}

// Runs each command as soon as it has been read. At a terminal, errors and Ctrl-C lead back to the prompt.
void Shell::play_input() {
  constexpr std::size_t kMaxCommandBytes = 256 << 10;
  is_interactive_ = input()->is_terminal;
  process_->handled[SIGINT] = is_interactive_;
  if (container().is_machine && has_line_editing(*this)) note_unread_login_files(*this);
  if (const auto path = variable("HOME") + "/.bashrc"; is_bash() && has_line_editing(*this) && find_file(path)) {
    run({"source", path});
    if (jump_ != Jump::kExit) jump_ = Jump::kNone;
  }
  std::string text;
  while (is_live()) {
    const std::string shown = !is_interactive_ ? "" : text.empty() ? prompt() : "> ";
    if (is_interactive_) write(2, shown);
    process_->is_interruptible = true;
    const auto line =
        has_line_editing(*this) ? read_edited_line(*this, shown, !text.empty()) : process_->read_line(*input());
    process_->is_interruptible = false;
    if (line && line->empty()) break;
    text = line ? text + *line : "";
    process_->work(40 * kScanCost * std::ssize(text));
    if (text.size() >= kMaxCommandBytes) return abort("the command is too long");
    if (text.ends_with("\\\n") || parse_script(text, kind_).is_unfinished) continue;
    run_traps();
    play_text(std::exchange(text, ""), Text::kInput);
    if (jump_ != Jump::kExit) jump_ = Jump::kNone;
  }
  if (is_live()) play_text(text, Text::kInput);
}

std::string Shell::prompt() const {
  if (has_variable("PS1")) return variable("PS1");
  const bool is_root = container().credentials.user == 0;
  const std::string folder = scope_.folder == variable("HOME") ? "~" : scope_.folder, sign = is_root ? "# " : "$ ";
  if (kind_ != ShellKind::kBash) return kind_ == ShellKind::kBusybox ? folder + " " + sign : sign;
  const std::string user = container().network->pod.empty() ? variable("USER") : "I have no name!";
  return fmt::format("{}@{}:{}{}", is_root ? "root" : user, container().network->hostname, folder, sign);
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
  if (script.unexpected == "end of file") return abort("syntax error: unexpected end of file");
  std::string token = script.unexpected;
  std::erase(token, '"');
  abort("syntax error near unexpected token `" + token + "'");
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

void Shell::drop_line(std::string_view text) {
  if (!is_live()) return;
  abort(text, is_bash() ? 1 : 2);
  const bool is_fatal = scope_.stops_at_errors && tested_ == 0 && calculations_ == 0;
  if (is_bash() && !is_fatal) jump_ = Jump::kToNextLine;
}

// `text`: that of ${X?text}.
void Shell::abort_for_unset(const std::string& name, std::string_view text) {
  const bool is_command_line = script_file_.empty() && process_->id() == shell_id_ && !scope_.stops_at_errors;
  if (text.empty() && !container().image) assume(*process_, "the image is assumed not to set " + name);
  if (text.empty()) text = is_bash() ? "unbound variable" : "parameter not set";
  abort(concatenated({name, ": ", text}), !is_bash() ? 2 : is_command_line ? 127 : 1);
}

int Shell::recovered(int status) {
  if (jump_ != Jump::kToNextLine) return status;
  jump_ = Jump::kNone;
  return 1;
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

void Shell::count_scope_bytes() {
  scope_bytes_ = added_bytes_ = 0;
  for (const auto& [name, one] : scope_.variables.copied()) scope_bytes_ += name.size() + one.bytes();
  for (const auto& parameter : scope_.parameters) scope_bytes_ += kVariableBytes + parameter.size();
  for (const auto& folder : scope_.pushed_folders) scope_bytes_ += kVariableBytes + folder.size();
  for (const auto& [name, file] : scope_.function_files) scope_bytes_ += kVariableBytes + name.size() + file.size();
  for (const auto& name : scope_.exported_functions) scope_bytes_ += kVariableBytes + name.size();
  for (const auto& trap : scope_.traps) scope_bytes_ += trap.second.size();
  scan(scope_.variables.copied().size() + scope_.parameters.size() + scope_.pushed_folders.size() +
       scope_.functions.size());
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
  // The sh of other images is only assumed to be dash.
  if (name == "pipefail" && kind_ == ShellKind::kDash && is_simulated_in_full(container().image)) return false;
  if (name == "e" || name == "errexit") scope_.stops_at_errors = is_on;
  if (name == "u" || name == "nounset") scope_.stops_at_unset = is_on;
  if (name == "x" || name == "xtrace") scope_.shows_commands = is_on;
  if (name == "f" || name == "noglob") scope_.has_no_globs = is_on;
  if (name == "a" || name == "allexport") scope_.exports_all = is_on;
  if (name == "pipefail") scope_.fails_with_any = is_on;
  const std::string other(name == "E" ? "errtrace" : name == "C" ? "noclobber" : name);
  if (other == "noclobber" || (other == "errtrace" && is_bash()))
    is_on ? void(scope_.options.insert(other)) : void(scope_.options.erase(other));
  if (other == "H" || other == "histexpand")
    is_on ? void(scope_.options.erase("nohistexpand")) : void(scope_.options.insert("nohistexpand"));
  if (!is_on && (other == "B" || other == "braceexpand") && is_at_prompt(*this)) return false;
  constexpr std::string_view kWithoutEffect =
      "b notify B braceexpand h hashall H histexpand history ignoreeof m monitor o emacs vi";
  constexpr std::string_view kGuessed = "v verbose P physical T functrace posix";
  const auto is_among = [&](std::string_view names) { return std::ranges::count(split(names, ' '), other) > 0; };
  if (std::ranges::count(kSetOptions, other) > 0 || is_among("e u x f a") || is_among(kWithoutEffect)) return true;
  if (!is_among(kGuessed) || (is_on && is_at_prompt(*this))) return false;
  if (is_on) container().guess(fmt::format("the option {} of the shell is assumed to have no effect", name));
  return true;
}

bool Shell::has_option(std::string_view name) const {
  if (name == "errexit") return scope_.stops_at_errors;
  if (name == "nounset") return scope_.stops_at_unset;
  if (name == "xtrace") return scope_.shows_commands;
  if (name == "noglob") return scope_.has_no_globs;
  if (name == "allexport") return scope_.exports_all;
  if (name == "pipefail") return scope_.fails_with_any;
  return scope_.options.contains(name);
}

}  // namespace kubeloop::kubelet_sim
