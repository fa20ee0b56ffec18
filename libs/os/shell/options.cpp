// Reads a command line by the declarations of option_table.hpp. Declared in commands.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/option_table.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct DeclaredOption {
  std::vector<std::string_view> spellings;
  char letter = 0;  // 0: it has no effect
  bool needs_value = false, may_have_value = false;
};

struct DeclaredOptions {
  std::vector<DeclaredOption> all;
  bool end_at_operand = false;
};

DeclaredOption declared_option(std::string_view word) {
  DeclaredOption option{.letter = word[0] == '-' ? word[1] : word[0], .needs_value = word.ends_with('=')};
  if (option.letter == '~') option.letter = 0;
  option.may_have_value = option.needs_value || word.ends_with('?');
  option.spellings = split(trim(word.substr(word.find('-')), "=?"), ',');
  return option;
}

const DeclaredOptions& options_of_program(std::string_view program) {
  static const auto kByName = [] {
    std::map<std::string_view, DeclaredOptions> table = {{"", {}}};
    for (const auto& [names, text] : kProgramOptions) {
      DeclaredOptions options{.end_at_operand = text.starts_with('+')};
      for (const auto word : split(text, ' ')) {
        if (word.size() > 1) options.all.push_back(declared_option(word));
      }
      for (const auto name : split(names, ' ')) table[name] = options;
    }
    return table;
  }();
  return kByName.at(kByName.contains(program) ? program : "");
}

std::string options_help(const std::string& program, const DeclaredOptions& declared) {
  std::string text = fmt::format("Usage: {} [OPTION]... [ARGUMENT]...\nkubeloop simulates this program, with {}\n",
                                 program, declared.all.empty() ? "no options." : "these options:");
  for (const auto& one : declared.all) {
    const char* optional = one.may_have_value ? "[=VALUE]" : "";
    text += fmt::format("  {}{}{}\n", fmt::join(one.spellings, ", "), one.needs_value ? " VALUE" : optional,
                        one.letter == 0 ? "  (no effect here)" : "");
  }
  return text;
}

class OptionReader {
 public:
  OptionReader(Shell& shell, const Words& line, CommandLine& out)
      : shell_(shell),
        line_(line),
        out_(out),
        program_(base_name(line[0])),
        declared_(options_of_program(replace_all(program_, " ", "-"))) {}

  void read() {
    for (bool is_over = false; next_ < line_.size();) {
      const std::string& word = line_[next_++];
      if (is_over || word.size() < 2 || word[0] != '-') {
        out_.operands.push_back(word);
        is_over = is_over || declared_.end_at_operand;
      } else if (word == "--") {
        is_over = true;
      } else {
        word[1] == '-' ? read_long(word) : read_letters(word);
      }
    }
  }

 private:
  [[noreturn]] void refuse(const std::string& why) { shell_.process().exit(shell_.fail(program_ + ": " + why, 2)); }

  const DeclaredOption& find(const std::string& spelling) {
    for (const auto& one : declared_.all) {
      if (std::ranges::count(one.spellings, spelling) > 0) return one;
    }
    if (spelling != "--help" && spelling != "--version")
      refuse(fmt::format("the option {} is unknown or not simulated; '{} --help' lists what kubeloop has", spelling,
                         program_));
    shell_.print(spelling == "--help" ? options_help(program_, declared_) : program_ + " (simulated by kubeloop)\n");
    shell_.process().exit(0);
  }

  void add(const DeclaredOption& option, const std::string& spelling, std::optional<std::string> value) {
    if (value && !option.may_have_value)
      refuse(fmt::format("a value for {} is not allowed or not simulated", spelling));
    if (!value && option.needs_value && next_ == line_.size())
      refuse(fmt::format("option '{}' requires an argument", spelling));
    if (!value && option.needs_value) value = line_[next_++];
    if (option.letter != 0) out_.options.emplace(option.letter, value.value_or(""));
  }

  void read_long(const std::string& word) {
    const std::string spelling = word.substr(0, word.find('='));
    add(find(spelling), spelling, spelling == word ? std::nullopt : std::optional(word.substr(spelling.size() + 1)));
  }

  void read_letters(const std::string& word) {
    for (std::size_t at = 1; at < word.size(); ++at) {
      const std::string spelling = {'-', word[at]};
      const DeclaredOption& option = find(spelling);
      add(option, spelling,
          option.may_have_value && at + 1 < word.size() ? std::optional(word.substr(at + 1)) : std::nullopt);
      if (option.may_have_value) return;
    }
  }

  Shell& shell_;
  const Words& line_;
  CommandLine& out_;
  std::string program_;
  const DeclaredOptions& declared_;
  std::size_t next_ = 1;
};

}  // namespace

CommandLine::CommandLine(Shell& shell, const Words& line) {
  OptionReader(shell, line, *this).read();
}

Words CommandLine::values(char letter) const {
  Words all;
  for (auto [one, end] = options.equal_range(letter); one != end; ++one) all.push_back(one->second);
  return all;
}

}  // namespace kubeloop::kubelet_sim
