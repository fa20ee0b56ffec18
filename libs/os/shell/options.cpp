// Reads a command line by the options that Programs::find_options declares. Declared in commands.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/prompt_refusals.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::size_t kMaxGivenOptions = 1000;  // commands search them for each line of their input

struct DeclaredOption {
  std::vector<std::string_view> spellings;
  std::string_view name;  // "": it has no effect
  bool needs_value = false, may_have_value = false;
  std::string_view choices;  // "": any value
  bool is_only_for_workloads = false;
};

struct DeclaredOptions {
  std::vector<DeclaredOption> all;
  bool end_at_operand = false;
};

DeclaredOption declared_option(std::string_view word) {
  const auto first = word.find_first_of("-+"), sign = word.find_first_of("=?");
  DeclaredOption option{split(word.substr(0, sign).substr(first), ',')};
  option.is_only_for_workloads = word[0] == '!';
  if (word[0] != '~' && word[0] != '!')
    option.name = first > 0 ? word.substr(0, 1) : trim(option.spellings[0], "-+");
  if (sign == std::string_view::npos) return option;
  option.may_have_value = true;
  option.needs_value = word[sign] == '=';
  option.choices = word.substr(sign + 1);
  return option;
}

// Null if it declares none.
const DeclaredOptions* options_of_program(const Shell& shell, std::string_view program) {
  thread_local std::map<const char*, DeclaredOptions> by_text;  // the texts are constants
  const char* text = shell.container().kernel.programs.find_options(program);
  if (text == nullptr) return nullptr;
  const auto [known, is_new] = by_text.try_emplace(text);
  if (!is_new) return &known->second;
  known->second.end_at_operand = text[0] == '+';
  for (const auto word : split(text, ' ')) {
    if (word.size() > 1) known->second.all.push_back(declared_option(word));
  }
  return &known->second;
}

bool fits_choice(std::string_view choice, std::string_view value) {
  if (choice == "SIGNAL") return signal_number(value).has_value();
  if (choice == "NUMBER") {
    value = trim(value, " +-.");
    return !value.empty() && is_digit(value[0]);
  }
  if (choice.ends_with('*')) return to_lower(value).starts_with(to_lower(trim(choice, "*")));
  return choice.empty() || choice == "PAIR" || to_lower(choice) == to_lower(value);
}

std::string options_help(const std::string& program, const DeclaredOptions& declared) {
  std::string text = fmt::format("Usage: {} [OPTION]... [ARGUMENT]...\nkubeloop simulates this program, with {}\n",
                                 program, declared.all.empty() ? "no options." : "these options:");
  for (const auto& one : declared.all) {
    if (one.is_only_for_workloads) continue;
    std::string_view value = one.choices.empty() ? "VALUE" : one.choices;
    if (value == "PAIR") value = "NAME VALUE";
    text += fmt::format("  {}", fmt::join(one.spellings, ", "));
    if (one.may_have_value) text += one.needs_value ? fmt::format(" {}", value) : fmt::format("[={}]", value);
    text += one.name.empty() ? "  (no effect here)\n" : "\n";
  }
  return text;
}

// Reads the line as it is constructed.
class OptionReader {
 public:
  OptionReader(Shell& shell, const Words& line) : shell_(shell), line_(line), program_(base_name(line[0])) {
    static const DeclaredOptions kNone;
    declared_ = options_of_program(shell, replace_all(program_, " ", "-"));
    if (declared_ == nullptr) declared_ = &kNone;
    for (bool is_over = false; next_ < line_.size() && !exit_code;) {
      const std::string& word = line_[next_++];
      if (is_over || !is_option(word)) {
        operands.push_back(word);
        is_over = is_over || declared_->end_at_operand;
      } else if (word == "--") {
        is_over = true;
      } else {
        read_option(word);
      }
    }
  }

  std::vector<std::pair<std::string, std::string>> options;
  Words operands;
  std::optional<int> exit_code;  // after help or a refusal

 private:
  void refuse(const std::string& why) {
    exit_code =
        shell_.fail(fmt::format("{0}: {1}; '{0} --help' lists what kubeloop has", program_, why), kRefusalExitCode);
  }

  bool is_option(const std::string& word) const {
    if (word.size() < 2 || word[0] != '+') return word.size() > 1 && word[0] == '-';
    return std::ranges::any_of(declared_->all, [](const auto& one) { return one.spellings[0].starts_with('+'); });
  }

  const DeclaredOption* find(std::string_view spelling) const {
    for (const auto& one : declared_->all) {
      if (std::ranges::count(one.spellings, spelling) > 0) return &one;
    }
    return nullptr;
  }

  void read_option(const std::string& word) {
    const std::string spelling = word.substr(0, word.find('='));
    if (word[0] == '+' || word[1] == '-' || (spelling.size() > 2 && find(spelling)))
      return add(spelling, spelling == word ? std::nullopt : std::optional(word.substr(spelling.size() + 1)));
    if (find("-NUMBER") && parse_number<int>(word)) return add("-NUMBER", word.substr(1));
    if (find("-SIGNAL") && signal_number(word.substr(1))) return add("-SIGNAL", word.substr(1));
    for (std::size_t at = 1; at < word.size() && !exit_code; ++at) {
      const std::string letter = {'-', word[at]};
      const auto* option = find(letter);
      if (option && option->may_have_value && at + 1 < word.size()) return add(letter, word.substr(at + 1));
      add(letter, std::nullopt);
    }
  }

  void add(const std::string& spelling, std::optional<std::string> value) {
    const auto* option = find(spelling);
    if (!option && (spelling == "--help" || spelling == "--version")) {
      shell_.print(spelling == "--help" ? options_help(program_, *declared_) : program_ + " (simulated by kubeloop)\n");
      exit_code = 0;
      return;
    }
    // Scripts try the options of BSD first, as in `stat -f%z FILE || stat -c%s FILE`.
    if (!option && spelling == "-%") return refuse("invalid option -- '%'");
    if (!option || (option->is_only_for_workloads && is_at_prompt(shell_)))
      return refuse(fmt::format("the option {} is unknown or not simulated", spelling));
    if (option->is_only_for_workloads)
      shell_.container().guess(fmt::format("the option {} of {} is assumed to have no effect", spelling, program_));
    if (++given_ > kMaxGivenOptions) return refuse("so many options are not simulated");
    if (!value && option->needs_value) {
      if (next_ + (option->choices == "PAIR" ? 1 : 0) >= line_.size())
        return refuse(fmt::format("option '{}' requires an argument", spelling));
      if (option->choices == "PAIR") options.emplace_back(option->name, line_[next_++]);
      value = line_[next_++];
    } else if (option->choices == "PAIR") {
      return refuse(fmt::format("option '{}' requires two arguments", spelling));
    }
    const auto fits = [&](std::string_view choice) { return fits_choice(choice, *value); };
    if (value && (!option->may_have_value || std::ranges::none_of(split(option->choices, '|'), fits)))
      return refuse(fmt::format("the value '{}' of {} is invalid or not simulated", *value, spelling));
    if (!option->name.empty()) options.emplace_back(option->name, value.value_or(""));
  }

  Shell& shell_;
  const Words& line_;
  std::string program_;
  const DeclaredOptions* declared_ = nullptr;
  std::size_t next_ = 1, given_ = 0;
};

}  // namespace

CommandLine::CommandLine(Shell& shell, const Words& line) {
  OptionReader reader(shell, line);
  if (reader.exit_code) shell.process().exit(*reader.exit_code);
  options = std::move(reader.options);
  operands = std::move(reader.operands);
}

std::optional<int> check_builtin_options(Shell& shell, const Words& line) {
  if (line.size() < 2 || !line[1].starts_with('-') || !options_of_program(shell, line[0])) return std::nullopt;
  return OptionReader(shell, line).exit_code;
}

void refuse_unknown(Shell& shell, std::string_view program, std::string_view what) {
  const std::string text = fmt::format("{}: {} is unknown or not simulated", program, what);
  shell.process().exit(shell.fail(text, kRefusalExitCode));
}

bool CommandLine::has(std::string_view name) const {
  return std::ranges::any_of(options, [&](const auto& one) { return one.first == name; });
}

Words CommandLine::values(std::string_view name) const {
  Words all;
  for (const auto& [given, text] : options) {
    if (given == name) all.push_back(text);
  }
  return all;
}

std::string CommandLine::value(std::string_view name, std::string otherwise) const {
  const auto last = std::find_if(options.rbegin(), options.rend(), [&](const auto& one) { return one.first == name; });
  if (last != options.rend()) return last->second;
  return otherwise;
}

Duration CommandLine::seconds(std::string_view name, Duration otherwise) const {
  const auto time = sleep_length(value(name, "0"));
  return time && *time > 0s ? *time : otherwise;
}

}  // namespace kubeloop::kubelet_sim
