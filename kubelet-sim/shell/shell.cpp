// Begins and ends the play of a command line or a script, and keeps the variables.
#include "kubelet-sim/shell/shell.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

// The kubelet tells each container where the API server is.
constexpr std::array<std::pair<std::string_view, std::string_view>, 8> kClusterVariables = {
    {{"KUBERNETES_PORT", "tcp://10.96.0.1:443"},
     {"KUBERNETES_PORT_443_TCP", "tcp://10.96.0.1:443"},
     {"KUBERNETES_PORT_443_TCP_ADDR", "10.96.0.1"},
     {"KUBERNETES_PORT_443_TCP_PORT", "443"},
     {"KUBERNETES_PORT_443_TCP_PROTO", "tcp"},
     {"KUBERNETES_SERVICE_HOST", "10.96.0.1"},
     {"KUBERNETES_SERVICE_PORT", "443"},
     {"KUBERNETES_SERVICE_PORT_HTTPS", "443"}}};

}  // namespace

Effect Effect::failed(int code, std::string errors) {
  Effect effect;
  effect.code = code;
  effect.errors = std::move(errors);
  return effect;
}

Effect Effect::printing(std::string output) {
  Effect effect;
  effect.output = std::move(output);
  return effect;
}

Effect Effect::forever() {
  Effect effect;
  effect.takes = std::nullopt;
  return effect;
}

std::string_view base_name(std::string_view path) {
  return path.substr(path.rfind('/') + 1);
}

Shell::Shell(const Surroundings& around, std::string name) : around_(around), name_(std::move(name)) {
  kind_ = kind_of(name_);
  scope_.folder = around_.folder;
  scope_.parameters = {name_};
  auto set = [&](const std::string& variable, std::string value) {
    scope_.variables[variable] = ShellVariable{std::move(value), true};
  };
  set("PATH", "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin");
  set("HOME", "/root");
  bool has_name = around_.pod && !around_.pod->metadata.name.empty();
  set("HOSTNAME", has_name ? around_.pod->metadata.name : "pod-0");
  if (around_.pod) {
    for (const auto& [variable, value] : kClusterVariables) set(std::string(variable), std::string(value));
  }
  for (auto& [variable, value] : variables_of(*around_.container)) set(variable, value);
  for (auto kind : {Stream::Kind::kBuffer, Stream::Kind::kOutput, Stream::Kind::kErrors}) {
    auto stream = std::make_shared<Stream>();
    stream->kind = kind;
    scope_.streams[static_cast<std::size_t>(kind == Stream::Kind::kBuffer   ? 0
                                            : kind == Stream::Kind::kOutput ? 1
                                                                            : 2)] = std::move(stream);
  }
  if (around_.files_by_others) {
    for (const auto& change : *around_.files_by_others) {
      if (!change.exists) {
        files_.remove(change.path, change.at, 0);
      } else if (change.is_folder) {
        files_.make_folder(change.path, change.at, 0);
      } else {
        files_.write(change.path, change.at, change.text, 0);
      }
    }
  }
  if (!around_.input.empty()) scope_.streams[0]->pieces.push_back({Duration(0), around_.input});
  scope_.streams[0]->is_endless = !around_.main && (around_.container->stdin_ || around_.container->tty);
}

ShellKind Shell::kind_of(std::string_view name) const {
  static constexpr std::array<std::string_view, 4> kShells = {"sh", "dash", "ash", "zsh"};
  if (name == "bash") return ShellKind::kBash;
  bool is_shell = std::ranges::find(kShells, name) != kShells.end();
  if (!is_shell || has_busybox()) return ShellKind::kBusybox;
  bool has_dash = !around_.image || around_.image->has_every_program || around_.image->programs.contains("dash");
  return has_dash ? ShellKind::kDash : ShellKind::kBash;
}

bool Shell::has_busybox() const {
  return around_.image && around_.image->programs.contains("busybox");
}

Timeline Shell::play_line(const Words& line) {
  out_.handles_sigterm = false;  // as the first process, a shell ignores it
  int status = run(line);
  if (jump_ == Jump::kNone) status_ = status;
  return finish();
}

Timeline Shell::play_typed(std::string_view line, ShellState& state) {
  if (state.scope) {
    auto streams = scope_.streams;
    scope_ = *state.scope;
    scope_.streams = std::move(streams);
  }
  for (const auto& [name, value] : state.variables) scope_.variables[name].value = value;
  status_ = state.status;
  is_typed_ = true;
  process_ = 20;
  out_.handles_sigterm = false;
  std::string text = std::exchange(state.unfinished, "") + std::string(line);
  if (!text.ends_with('\n')) text += '\n';
  if (parse_script(text, kind_).is_unfinished) {
    state.unfinished = std::move(text);
  } else {
    play_text(text);
  }
  state.has_ended = jump_ == Jump::kExit && !has_aborted_;
  if (!state.has_ended) {
    auto scope = std::make_shared<ShellScope>(std::move(scope_));
    state.variables.clear();
    for (const auto& [name, variable] : scope->variables) state.variables[name] = variable.value;
    state.scope = scope;
    scope_ = ShellScope();
  }
  Timeline timeline = finish();
  state.status = timeline.exit_code;
  return timeline;
}

Timeline Shell::finish() {
  constexpr Duration kAfterEnd = 1ms;  // what commands in the background still print when the shell ends
  if (jump_ != Jump::kForever) run_trap("EXIT");
  bool is_endless = jump_ == Jump::kForever;
  out_.ends_at = is_endless ? std::nullopt : std::optional(now_);
  out_.exit_code = status_ & 0xff;
  out_.handles_sigterm |= traps_sigterm_;
  Duration end = is_endless ? Duration::max() : now_ + kAfterEnd;
  for (const auto& [path, from, is_error] : followers_) {
    for (auto& [at, text] : files_.growth(path, from))
      out_.printed.push_back(PrintedLines{at, std::move(text), is_error});
  }
  std::erase_if(out_.printed, [&](const PrintedLines& one) { return one.text.empty() || one.at > end; });
  std::ranges::stable_sort(out_.printed, {}, &PrintedLines::at);
  std::erase_if(out_.listeners, [](const Listener& one) { return one.from >= kLongestRun; });
  out_.files = files_.changes(end);
  return std::move(out_);
}

void Shell::play_text(std::string_view text) {
  may_kill_ |= text.contains("kill");
  ParsedScript script = parse_script(text, kind_);
  for (const auto& line : script.lines) play(*line);
  if (!is_live()) return;
  if (script.is_too_deep) {
    wait_forever();
  } else if (!script.unexpected.empty()) {
    report_syntax(script);
  }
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
  if (kind_ == ShellKind::kBusybox) return name_ + ": ";
  return fmt::format(fmt::runtime(kind_ == ShellKind::kDash ? "{}: {}: " : "{}: line {}: "), name_, line_);
}

void Shell::abort(std::string_view text, int code) {
  if (!is_live()) return;
  write(2, error_prefix() + std::string(text) + "\n");
  status_ = code;
  has_aborted_ = is_typed_;
  jump_ = Jump::kExit;
}

void Shell::pass(Duration time) {
  if (!is_live()) return;
  if (time < kLongestRun - now_) {
    now_ += time;
  } else {
    wait_forever();
  }
}

void Shell::wait_forever(bool is_handling_sigterm) {
  if (jump_ == Jump::kForever) return;
  jump_ = Jump::kForever;
  out_.handles_sigterm = is_handling_sigterm;
}

// Time passes, and everything that the program leaves behind is noted.
int Shell::apply(const Effect& effect) {
  if (!is_live()) return status_;
  write(2, effect.errors);
  write(1, effect.output);
  if (effect.output.empty() && effect.code == 0) print_unknown_text();
  for (auto listener : effect.listeners) {
    listener.from += now_;
    if (listener.sick_from != Duration::max()) listener.sick_from += now_;
    out_.listeners.push_back(std::move(listener));
  }
  if (effect.memory > out_.memory) {
    out_.memory = effect.memory;
    out_.memory_at = now_;
  }
  if (!effect.asks_host.empty()) asked_host_ = effect.asks_host;
  effect.takes ? pass(*effect.takes) : wait_forever(effect.is_handling_sigterm);
  return effect.code;
}

std::string Shell::variable(std::string_view name) const {
  if (!name.empty() && is_digit(name[0])) {
    std::size_t number = 0;
    for (char c : name.substr(0, 5)) number = number * 10 + static_cast<std::size_t>(c - '0');
    return number < scope_.parameters.size() ? scope_.parameters[number] : "";
  }
  if (auto it = scope_.variables.find(name); it != scope_.variables.end()) return it->second.value;
  if (name == "?") return std::to_string(status_);
  if (name == "#") return std::to_string(scope_.parameters.size() - 1);
  if (name == "$") return std::to_string(process_);
  if (name == "!") return last_job_ == 0 ? "" : std::to_string(jobs_.empty() ? 0 : jobs_.back().id);
  if (name == "-") return std::string(scope_.stops_at_errors ? "e" : "") + (scope_.stops_at_unset ? "u" : "");
  if (name == "RANDOM" && kind_ != ShellKind::kDash) {
    random_ = random_ * 1103515245 + 12345;
    return std::to_string(random_ >> 16 & 0x7fff);
  }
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

void Shell::look_at_clock() {
  if (scope_.streams[1] && scope_.streams[1]->kind == Stream::Kind::kBuffer) looked_at_clock_ = now_;
}

std::vector<Listener> Shell::listeners() const {
  std::vector<Listener> found;
  auto add = [&](const Timeline& from, Duration now) {
    for (auto listener : from.listeners) {
      if (listener.from > now) continue;
      listener.from -= now;
      if (listener.sick_from != Duration::max()) listener.sick_from -= now;
      found.push_back(std::move(listener));
    }
  };
  add(out_, now_);
  if (around_.main) add(*around_.main, around_.main_time + now_);
  if (around_.pod && !around_.is_alone) {
    std::ranges::move(listeners_beside(*around_.pod, *around_.container, false), std::back_inserter(found));
  }
  return found;
}

}  // namespace kubeloop::kubelet_sim
