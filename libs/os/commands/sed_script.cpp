// Parses the commands of GNU's sed, and refuses those that are not simulated.
#include "libs/os/commands/sed_script.hpp"

#include <fmt/format.h>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class SedParser {
 public:
  SedParser(Process& process, std::string_view text, bool is_extended)
      : process_(process), text_(text), is_extended_(is_extended) {}

  std::vector<SedCommand> commands;
  std::string error;

  void run() {
    std::vector<std::size_t> open;
    while (error.empty()) {
      while (at_ < text_.size() && (is_space(text_[at_]) || text_[at_] == ';')) ++at_;
      if (at_ >= text_.size()) break;
      SedCommand command;
      command.from = address();
      if (take(',')) command.to = take('+') ? SedAddress{SedAddress::Kind::kFollowing, number()} : address();
      if (command.from.kind == SedAddress::Kind::kLine && command.from.line == 0) {
        command.is_active = true;  // "0,/a/" can end at the first line
        if (command.to.kind != SedAddress::Kind::kMatch) error = "invalid usage of line address 0";
      }
      while (next() == ' ') ++at_;
      command.is_negated = take('!');
      while (next() == ' ') ++at_;
      command.name = next();
      ++at_;
      if (command.name == '{') open.push_back(commands.size());
      if (command.name == '}') {
        if (open.empty()) {
          error = "unexpected `}'";
          break;
        }
        commands[open.back()].end = commands.size();
        open.pop_back();
      }
      read_arguments(command);
      commands.push_back(std::move(command));
    }
    if (!open.empty() && error.empty()) error = "unmatched `{'";
    std::set<std::string_view> labels = {""};
    for (const auto& command : commands) {
      if (command.name == ':') labels.insert(command.text);
    }
    for (const auto& command : commands) {
      if ((command.name == 'b' || command.name == 't') && !labels.contains(command.text) && error.empty())
        error = fmt::format("can't find label for jump to `{}'", command.text);
    }
  }

 private:
  char next() const { return at_ < text_.size() ? text_[at_] : '\0'; }
  bool take(char c) {
    if (next() != c) return false;
    ++at_;
    return true;
  }

  std::int64_t number() {
    std::int64_t value = whole_number(text_.substr(std::min(at_, text_.size())));
    while (is_digit(next())) ++at_;
    return value;
  }

  std::size_t digits_after_x() const {
    const std::string_view digits = text_.substr(at_ + 1, 2);
    return std::min(digits.find_first_not_of("0123456789abcdefABCDEF"), digits.size());
  }

  // The text until the next `end` without a backslash. With `\n` and `\t` as the signs that they mean.
  std::string part(char end, bool is_expression) {
    std::string result;
    bool is_in_set = false;
    for (; at_ < text_.size(); ++at_) {
      char c = text_[at_];
      if (c == end && !is_in_set) break;
      if (is_expression && c == '[') is_in_set = true;
      if (is_expression && c == ']' && !result.ends_with('[') && !result.ends_with("[^")) is_in_set = false;
      if (c != '\\' || at_ + 1 >= text_.size()) {
        result += c;
        continue;
      }
      char escaped = text_[++at_];
      if (escaped == 'n' || escaped == 't') {
        result += escaped == 'n' ? '\n' : '\t';
      } else if (escaped == 'x') {
        result += with_escapes(text_.substr(at_ - 1, 2 + digits_after_x()), true).text;
        at_ += digits_after_x();
      } else if (escaped != end && !is_expression && std::string_view("LUlu").contains(escaped)) {
        error = fmt::format("\\{} is not simulated", escaped);
      } else {
        if (escaped != end) result += '\\';
        result += escaped;
      }
    }
    if (at_ >= text_.size()) error = "unterminated `s' command";
    ++at_;
    return result;
  }

  std::optional<RegularExpression> compiled(const std::string& text, bool ignores_case) {
    if (text.empty() && last_) return last_;
    auto result = RegularExpression::parse(text, is_extended_, ignores_case, &process_);
    if (!result && error.empty()) error = "Invalid regular expression";
    last_ = result;
    return result;
  }

  SedAddress address() {
    SedAddress result;
    while (next() == ' ') ++at_;
    if (is_digit(next())) {
      result.kind = SedAddress::Kind::kLine;
      result.line = number();
      if (take('~')) {
        result.kind = SedAddress::Kind::kStep;
        result.step = number();
      }
    } else if (take('$')) {
      result.kind = SedAddress::Kind::kLast;
    } else if (next() == '/' || next() == '\\') {
      if (next() == '\\') ++at_;
      char end = next();
      ++at_;
      result.kind = SedAddress::Kind::kMatch;
      const std::string text = part(end, true);
      result.expression = compiled(text, take('I'));
    }
    return result;
  }

  void read_arguments(SedCommand& command) {
    static constexpr std::string_view kPlain = "dDpPqQnNhHgGxl={}";
    if (command.name == 's') {
      char end = next();
      ++at_;
      std::string pattern = part(end, true);
      command.text = part(end, false);
      bool ignores_case = false;
      for (; at_ < text_.size() && (is_digit(next()) || std::string_view("gpIi").contains(next())); ++at_) {
        if (is_digit(next())) command.number = next() - '0';
        command.is_everywhere |= next() == 'g';
        command.is_printed |= next() == 'p';
        ignores_case |= next() == 'i' || next() == 'I';
      }
      command.expression = compiled(pattern, ignores_case);
    } else if (command.name == 'y') {
      char end = next();
      ++at_;
      command.signs = part(end, false);
      command.text = part(end, false);
      if (command.signs.size() != command.text.size()) error = "strings for `y' command are different lengths";
    } else if (std::string_view("aic").contains(command.name)) {
      while (next() == ' ') ++at_;
      if (take('\\')) take('\n');  // blanks after this belong to the text
      command.text = text_with_escapes();
    } else if (std::string_view(":bt").contains(command.name)) {
      while (next() == ' ') ++at_;
      command.text = rest_of_line(command.name == ':' ? "\n;" : "\n;}");
    } else if (std::string_view("eFrRTwWz~").contains(command.name)) {
      error = fmt::format("`{}' is not simulated", command.name);
    } else if (!kPlain.contains(command.name) || command.name == '\0') {
      error = fmt::format("unknown command: `{}'", command.name);
    } else if (command.name == 'q' || command.name == 'Q') {
      while (next() == ' ') ++at_;
      command.number = is_digit(next()) ? number() : 0;
    }
  }

  // A backslash at the end of a line continues it.
  std::string text_with_escapes() {
    std::string result;
    for (; at_ < text_.size() && text_[at_] != '\n'; ++at_) {
      const bool is_escaped = text_[at_] == '\\';
      if (is_escaped && ++at_ == text_.size()) break;
      const char c = text_[at_];
      result += is_escaped && c == 'n' ? '\n' : is_escaped && c == 't' ? '\t' : c;
    }
    return result;
  }

  std::string rest_of_line(std::string_view ends) {
    std::size_t end = std::min(text_.find_first_of(ends, at_), text_.size());
    std::string result(text_.substr(std::min(at_, end), end - std::min(at_, end)));
    at_ = end;
    while (ends.contains(';') && result.ends_with(' ')) result.pop_back();
    return result;
  }

  Process& process_;
  std::string_view text_;
  bool is_extended_;
  std::size_t at_ = 0;
  std::optional<RegularExpression> last_;
};

}  // namespace

SedScript parse_sed(Process& payer, std::string_view text, bool is_extended) {
  SedParser parser(payer, text, is_extended);
  parser.run();
  return {std::move(parser.commands), std::move(parser.error)};
}

}  // namespace kubeloop::kubelet_sim
