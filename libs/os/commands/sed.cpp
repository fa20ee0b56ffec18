// sed: runs its script for each line.
#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/commands/sed_script.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class SedRun {
 public:
  using Next = std::function<std::optional<std::string>()>;
  using Print = std::function<void(std::string_view)>;
  SedRun(Shell& shell, std::vector<SedCommand>& commands, bool is_quiet, Next next, Print print)
      : shell_(shell), commands_(commands), is_quiet_(is_quiet), next_(std::move(next)), print_(std::move(print)) {}

  // Returns the exit code.
  int run() {
    while (!is_over_ && take_line()) {
      bool is_kept = run_commands();
      if (is_kept && !is_quiet_) print_line(space_);
      print_(std::exchange(appended_, ""));
    }
    return status_;
  }

 private:
  bool take_line() {
    if (restarts_) return restarts_ = false, true;
    auto line = ahead_ ? std::exchange(ahead_, std::nullopt) : next_();
    if (!line) return false;
    has_end_ = line->ends_with('\n');
    if (has_end_) line->pop_back();
    space_ = std::move(*line);
    ++number_;
    return true;
  }
  bool is_last() {
    if (!ahead_) ahead_ = next_();
    return !ahead_;
  }
  void print_line(const std::string& text) { print_(text + (has_end_ ? "\n" : "")); }

  bool matches(const SedAddress& address) {
    switch (address.kind) {
      case SedAddress::Kind::kNone:
      case SedAddress::Kind::kFollowing:
        return true;
      case SedAddress::Kind::kLine:
        return address.line == number_;
      case SedAddress::Kind::kLast:
        return is_last();
      case SedAddress::Kind::kMatch:
        return address.expression && address.expression->matches(space_);
      case SedAddress::Kind::kStep:
        return address.step > 0 ? number_ >= address.line && (number_ - address.line) % address.step == 0
                                : number_ == address.line;
    }
    return false;
  }

  bool is_selected(SedCommand& command) {
    if (command.to.kind == SedAddress::Kind::kNone) return matches(command.from);
    const bool is_relative = command.to.kind == SedAddress::Kind::kFollowing;
    const bool ends_at_line = is_relative || command.to.kind == SedAddress::Kind::kLine;
    if (command.is_active) {
      bool is_end = ends_at_line ? number_ >= command.active_until : matches(command.to);
      command.is_active = !is_end;
      return !ends_at_line || number_ <= command.active_until;
    }
    if (!matches(command.from)) return false;
    command.active_until = is_relative ? number_ + std::min<std::int64_t>(command.to.line, INT32_MAX) : command.to.line;
    command.is_active = !ends_at_line || command.active_until > number_;
    return true;
  }

  std::string replacement(const std::string& text, const std::vector<RegularExpression::Range>& groups) const {
    std::string result;
    for (std::size_t i = 0; i < text.size(); ++i) {
      bool is_escape = text[i] == '\\' && i + 1 < text.size();
      if (is_escape) ++i;
      count_memory(result.size());
      shell_.scan(1);
      if (text[i] == '&' && !is_escape) {
        result += space_.substr(groups[0].from, groups[0].to - groups[0].from);
      } else if (is_escape && is_digit(text[i])) {
        const auto& group = groups[static_cast<std::size_t>(text[i] - '0')];
        if (group.from != std::string::npos) result += space_.substr(group.from, group.to - group.from);
      } else {
        result += text[i];
      }
    }
    return result;
  }

  void substitute(const SedCommand& command) {
    std::string result;
    std::size_t at = 0;
    std::int64_t count = 0;
    bool is_changed = false;
    while (at <= space_.size()) {
      count_memory(result.size());
      auto groups = command.expression->find(space_, at);
      if (groups.empty()) break;
      auto [from, to] = groups[0];
      result += space_.substr(at, from - at);
      bool is_wanted = ++count >= command.number && (command.is_everywhere || !is_changed);
      result += is_wanted ? replacement(command.text, groups) : space_.substr(from, to - from);
      is_changed |= is_wanted;
      at = to;
      if (from == to) {
        if (at < space_.size()) result += space_[at];
        ++at;
      }
      if (is_changed && !command.is_everywhere) break;
    }
    if (at < space_.size()) result += space_.substr(at);
    if (!is_changed) return;
    space_ = std::move(result);
    has_substituted_ = true;
    if (command.is_printed) print_line(space_);
  }

  std::size_t position_of(const std::string& label) const {
    for (std::size_t i = 0; i < commands_.size(); ++i) {
      if (commands_[i].name == ':' && commands_[i].text == label) return i;
    }
    return commands_.size();
  }

  // Returns whether the line is to be printed at the end.
  bool run_commands() {
    for (std::size_t i = 0; i < commands_.size(); ++i) {
      SedCommand& command = commands_[i];
      count_memory();
      shell_.scan(50 + commands_.size() + (space_.size() + hold_.size()) / 10);
      if (is_selected(command) == command.is_negated) {
        if (command.name == '{') i = command.end;
        continue;
      }
      switch (command.name) {
        case 's':
          substitute(command);
          break;
        case 'd':
          return false;
        case 'D': {
          auto end = space_.find('\n');
          if (end == std::string::npos) return false;
          space_.erase(0, end + 1);
          restarts_ = true;
          return false;
        }
        case 'b':
        case 't':
          if (command.name == 't' && !std::exchange(has_substituted_, false)) break;
          i = position_of(command.text);
          break;
        case 'n':
          if (!is_quiet_) print_line(space_);
          if (is_last() || !take_line()) return is_over_ = true, false;
          break;
        case 'N': {
          std::string before = space_;
          if (is_last() || !take_line()) return true;
          space_ = before + "\n" + space_;
          break;
        }
        case 'c':
          if (command.to.kind == SedAddress::Kind::kNone || !command.is_active) print_(command.text + "\n");
          return false;
        case 'q':
        case 'Q':
          is_over_ = true;
          status_ = static_cast<int>(command.number & 0xff);
          return command.name == 'q';
        default:
          change(command);
      }
    }
    return true;
  }

  void change(const SedCommand& command) {
    switch (command.name) {
      case 'p':
        return print_line(space_);
      case 'P':
        return print_(space_.substr(0, space_.find('\n')) + "\n");
      case '=':
        return print_(fmt::format("{}\n", number_));
      case 'a':
        appended_ += command.text + "\n";
        break;
      case 'i':
        return print_(command.text + "\n");
      case 'h':
        hold_ = space_;
        break;
      case 'H':
        hold_ += "\n" + space_;
        break;
      case 'g':
        space_ = hold_;
        break;
      case 'G':
        space_ += "\n" + hold_;
        break;
      case 'x':
        std::swap(space_, hold_);
        break;
      case 'y':
        for (char& c : space_) {
          shell_.scan(1 + command.signs.size() / 10);
          if (auto at = command.signs.find(c); at != std::string::npos) c = command.text[at];
        }
        break;
      default:
        break;
    }
  }

  void count_memory(std::size_t more = 0) const {
    shell_.set_memory(space_.size() + hold_.size() + appended_.size() + more);
  }

  Shell& shell_;
  std::vector<SedCommand>& commands_;
  bool is_quiet_;
  Next next_;
  Print print_;
  std::optional<std::string> ahead_;
  std::string space_, hold_;
  std::string appended_;
  std::int64_t number_ = 0;
  bool has_end_ = true, is_over_ = false, restarts_ = false, has_substituted_ = false;
  int status_ = 0;
};

}  // namespace

int play_sed(Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const std::string backup = options.value('i');
  Words files = options.operands;
  std::string script;
  for (const auto& [name, text] : options.options) {
    if (name == "f" && !shell.has_file(text)) return report_missing(shell, line, text);
    if (name == "e" || name == "f") script += (name == "e" ? text : shell.text_of_file(text)) + "\n";
  }
  if (script.empty() && !files.empty()) {
    script = files[0];
    files.erase(files.begin());
  }
  shell.use_memory(script.size() * kTreeBytes);
  const SedScript parsed = parse_sed(shell.process(), script, options.has('E'));
  if (parsed.error.starts_with("can't find label"))
    return shell.fail("sed: " + parsed.error, shell.has_busybox() ? 1 : 4);
  if (!parsed.error.empty()) return shell.fail(fmt::format("{}: -e expression #1, char 0: {}", line[0], parsed.error));
  bool is_missing = false;
  auto run = [&](const Words& paths, SedRun::Print print) {
    auto path = paths.begin();
    StreamPointer stream;
    auto next = [&]() -> std::optional<std::string> {
      for (;; ++path) {
        if (auto row = stream ? shell.read_line(*stream) : std::nullopt) return row;
        if (path == paths.end()) return stream = nullptr, std::nullopt;
        stream = *path == "-" ? shell.input() : shell.open(*path).value_or(nullptr);
        if (!stream) is_missing = report_missing(shell, line, *path);
      }
    };
    auto commands = parsed.commands;
    const int status = SedRun(shell, commands, options.has('n'), next, std::move(print)).run();
    return !is_missing ? status : shell.has_busybox() ? 1 : 2;
  };
  const auto print = [&](auto text) { shell.print(text); };
  if (!options.has('i') && (!options.has('s') || files.empty())) return run(files.empty() ? Words{"-"} : files, print);
  if (!options.has('i')) {
    int status = 0;
    for (const auto& file : files) status = std::max(status, run({file}, print));
    return status;
  }
  for (const auto& file : files) {
    const auto edited =
        std::make_shared<File>(File::Kind::kRegular, shell.container().kernel.new_disk()->disk(), WallTime());
    if (const int status = run({file}, [&](auto text) { shell.write(*file_stream(edited), text); })) return status;
    const auto old = shell.find_file(file);
    const bool replaces_link = old && old != shell.find_file(file, false) && !options.has("follow-symlinks");
    if (!backup.empty()) play_copy(shell, {"cp", replaces_link ? "-P" : "-L", "--", file, file + backup});
    if (replaces_link) std::ignore = shell.remove_file(file);
    if (!shell.write_file(file, edited->text())) return shell.has_busybox() ? 1 : 4;
    if (const auto copy = replaces_link ? shell.find_file(file) : nullptr) copy->mode = old->mode;
  }
  return 0;
}

}  // namespace kubeloop::kubelet_sim
