// Declares, checks and parses the options and subcommands of a program (CommandLine, CommandOption) with CLI11.
#include "libs/base/command_line.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <CLI/CLI.hpp>

#include <algorithm>
#include <span>
#include <sstream>

#include "libs/base/node_mode.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/text.hpp"
#include "libs/base/time.hpp"

namespace kubeloop {
namespace {

constexpr int kWrongUsage = 2;
constexpr std::size_t kMostListedCommands = 8, kMostSuggestedCommands = 3;

CLI::Option* in_group(CLI::Option* option, const std::string& heading) {
  return option->group(heading.empty() ? "Options" : heading);
}

// Those with the most pairs of neighbouring letters in common with the word.
std::vector<std::string> most_similar(std::vector<std::string> names, const std::string& word) {
  const auto shared = [&word](const std::string& name) {
    int count = 0;
    for (std::size_t i = 0; i + 1 < name.size(); ++i) count += word.contains(name.substr(i, 2)) ? 1 : 0;
    return count;
  };
  std::erase_if(names, [&](const std::string& name) { return shared(name) == 0; });
  std::ranges::stable_sort(names, std::greater(), shared);
  names.resize(std::min(names.size(), kMostSuggestedCommands));
  return names;
}

std::vector<const CLI::App*> commands_of(const CLI::App& app) {
  return app.get_subcommands([](const CLI::App*) { return true; });
}

const CLI::App* find_command(const CLI::App& app, const std::string& name) {
  for (const auto* command : commands_of(app)) {
    if (command->get_name() == name) return command;
    if (name.starts_with(command->get_name() + " ")) return find_command(*command, name.substr(name.find(' ') + 1));
  }
  return nullptr;
}

// The subcommand that the user has chosen, as far as the parser has come.
const CLI::App& chosen_command(const CLI::App& app) {
  const auto chosen = app.get_subcommands();
  return chosen.empty() ? app : chosen_command(*chosen.front());
}

std::string path_of_command(const CLI::App& app) {
  const std::string& name = app.get_name();
  return app.get_parent() ? path_of_command(*app.get_parent()) + " " + name : name.substr(name.rfind('/') + 1);
}

// Replaces the parser's names of types.
std::string value_name(const CLI::Option& option) {
  const std::string type = option.get_type_name(), name = option.get_name();
  const bool is_unnamed = type == "TEXT" || type == "INT" || type == "UINT" || type == "FLOAT";
  if (!is_unnamed) return type;
  if (option.get_positional()) return name;
  if (type != "TEXT") return "N";
  if (name.ends_with("-dir")) return "DIR";
  return name.ends_with("-file") || name.ends_with("-path") || name.ends_with("config") ? "FILE" : "VALUE";
}

OptionHelp describe_option(const CLI::Option& option) {
  OptionHelp help{.name = option.get_name(),
                  .text = option.get_description(),
                  .group = option.get_group(),
                  .is_required = option.get_required()};
  for (const auto& letter : option.get_snames()) help.words.push_back("-" + letter);
  for (const auto& word : option.get_lnames()) help.words.push_back("--" + word);
  if (option.get_items_expected_max() > 0) help.value = value_name(option);
  if (help.value.contains('|')) {
    for (const auto choice : split(help.value, '|')) help.choices.emplace_back(choice);
    if (help.is_positional()) help.value = help.name;
  }
  // Newer versions of CLI11 also have a default for a counter.
  if (!help.value.empty() && !option.get_default_str().empty())
    help.text += " (default: " + option.get_default_str() + ")";
  return help;
}

CommandHelp describe_command(const CLI::App& app) {
  CommandHelp help{.name = app.get_name(),
                   .path = path_of_command(app),
                   .summary = app.get_description(),
                   .group = app.get_group(),
                   .examples = app.get_footer()};
  for (const auto* option : app.get_options()) {
    if (option != app.get_help_ptr()) help.options.push_back(describe_option(*option));
  }
  for (const auto* command : commands_of(app)) help.commands.push_back(describe_command(*command));
  return help;
}

// The option for which a stray word is probably meant.
std::string option_for_value(const CLI::App& command, const std::string& word) {
  if (command.get_option_no_throw("--pod") != nullptr) return "--pod";
  if (word.find_first_of("./") != std::string::npos) return "--config";
  return std::ranges::all_of(word, is_digit) ? "--nodes" : "--name";
}

// CLI11 would list them in reverse, and those after "--" apart.
std::string unexpected_arguments(const CLI::App& program, std::span<char*> typed) {
  auto words = program.remaining(true);
  auto unplaced = words.begin();
  for (const char* word : typed) {
    const auto found = std::find(unplaced, words.end(), word);
    if (found != words.end()) unplaced = std::rotate(unplaced, found, found + 1);
  }
  if (words.size() != 1) return fmt::format("The following arguments were not expected: {}", fmt::join(words, " "));
  std::string text = "The following argument was not expected: " + words.front();
  const CLI::App& command = chosen_command(program);
  const auto positionals = command.get_options([](const CLI::Option* option) { return option->get_positional(); });
  const CLI::Option* meant = command.get_option_no_throw(option_for_value(command, words.front()));
  if (meant == nullptr || meant->count() > 0 || !positionals.empty() || words.front().starts_with('-')) return text;
  return fmt::format("{}; did you mean `{} {} {}`?", text, path_of_command(command), meant->get_name(), words.front());
}

}  // namespace

CommandOption& CommandOption::required() {
  option_->required();
  return *this;
}

CommandOption& CommandOption::in_range(double lowest, double highest) {
  auto check = [lowest, highest](const std::string& text) {
    double number = 0;
    bool is_within = CLI::detail::lexical_cast(text, number) && number >= lowest && number <= highest;
    return is_within ? std::string() : fmt::format("{} is not a number from {} to {}", text, lowest, highest);
  };
  return checked(check);
}

CommandOption& CommandOption::at_least(double lowest) {
  auto check = [lowest](const std::string& text) {
    double number = 0;
    bool is_enough = CLI::detail::lexical_cast(text, number) && number >= lowest;
    return is_enough ? std::string() : fmt::format("{} is not a number of at least {}", text, lowest);
  };
  return checked(check);
}

CommandOption& CommandOption::one_of(std::vector<std::string> words) {
  const std::string type = fmt::format("{}", fmt::join(words, "|"));
  auto check = [words = std::move(words)](const std::string& text) {
    bool is_known = std::ranges::count(words, text) > 0;
    return is_known ? std::string() : fmt::format("\"{}\" is not one of {}", text, fmt::join(words, ", "));
  };
  return checked(check, type);
}

CommandOption& CommandOption::checked(const ValueCheck& check, const std::string& type) {
  option_->check(CLI::Validator([check](std::string& text) { return check(text); }, ""));
  return type.empty() ? *this : named(type);
}

CommandOption& CommandOption::excludes(const CommandOption& other) {
  option_->excludes(other.option_);
  return *this;
}

CommandOption& CommandOption::named(const std::string& type) {
  option_->type_name(type);
  return *this;
}

CommandOption& CommandOption::shows_default() {
  option_->capture_default_str();
  return *this;
}

CommandOption& CommandOption::repeatable() {
  option_->expected(1)->allow_extra_args(false)->take_all();
  return *this;
}

CommandOption& CommandOption::value_may_be_missing() {
  option_->expected(0, 1);
  return *this;
}

CommandLine::CommandLine(const std::string& description, const std::string& program)
    : owned_(std::make_unique<CLI::App>(description, program)), app_(owned_.get()) {
  app_->formatter_fn([](const CLI::App* command, const std::string&, CLI::AppFormatMode) {
    return help_text(describe_command(*command));
  });
}
CommandLine::CommandLine(CLI::App* command) : app_(command) {}
CommandLine::~CommandLine() = default;
CommandLine::CommandLine(CommandLine&&) noexcept = default;

template <class T>
CommandOption CommandLine::add(const std::string& names, T& target, const std::string& help) {
  return CommandOption(in_group(app_->add_option(names, target, help), group_));
}

template <>
CommandOption CommandLine::add(const std::string& names, bool& target, const std::string& help) {
  return CommandOption(in_group(app_->add_flag(names, target, help), group_));
}

template <>
CommandOption CommandLine::add(const std::string& names, Duration& target, const std::string& help) {
  auto take = [&target](const std::string& text) { target = parse_go_duration(text).value_or(target); };
  auto check = [](const std::string& text) {
    auto duration = parse_go_duration(text);
    bool is_right = duration && *duration > Duration::zero();
    return is_right ? std::string() : text + " is not a duration such as 50s";
  };
  return add_reader(names, take, help).checked(check).named("DURATION");
}

template CommandOption CommandLine::add(const std::string&, int&, const std::string&);
template CommandOption CommandLine::add(const std::string&, std::uint64_t&, const std::string&);
template CommandOption CommandLine::add(const std::string&, std::int64_t&, const std::string&);
template CommandOption CommandLine::add(const std::string&, double&, const std::string&);
template CommandOption CommandLine::add(const std::string&, std::string&, const std::string&);
template CommandOption CommandLine::add(const std::string&, std::vector<std::string>&, const std::string&);
template CommandOption CommandLine::add(const std::string&, std::optional<int>&, const std::string&);
template CommandOption CommandLine::add(const std::string&, std::optional<std::uint64_t>&, const std::string&);
template CommandOption CommandLine::add(const std::string&, std::optional<std::string>&, const std::string&);

CommandOption CommandLine::add_reader(const std::string& names, std::function<void(const std::string&)> take,
                                      const std::string& help) {
  return CommandOption(in_group(app_->add_option_function<std::string>(names, take, help), group_));
}

CommandOption CommandLine::add_counter(const std::string& names, int& count, const std::string& help) {
  return CommandOption(in_group(app_->add_flag(names, count, help), group_));
}

CommandLine CommandLine::add_command(const std::string& name, const std::string& help) {
  app_->require_subcommand(1);
  // Without the last call it would inherit the examples.
  return CommandLine(
      app_->add_subcommand(name, help)->group(group_.empty() ? "Commands" : group_)->footer(std::string()));
}

void CommandLine::set_examples(const std::string& lines) {
  app_->footer(lines);
}

void CommandLine::set_version(const std::string& version, const std::string& help) {
  in_group(app_->set_version_flag("--version", version, help), "");
}

// CLI11 would only say that a subcommand is required.
std::string CommandLine::unknown_command(int argc, char** argv) const {
  const CLI::App* app = app_;
  for (int i = 1; i < argc && argv[i][0] != '-' && !commands_of(*app).empty(); ++i) {
    std::vector<std::string> names;
    for (const auto* command : commands_of(*app)) names.push_back(command->get_name());
    if (std::ranges::count(names, argv[i]) > 0) {
      app = find_command(*app, argv[i]);
      continue;
    }
    const std::string meant = guess_ ? guess_(argv[i], names) : "";
    const std::string unknown = fmt::format("unknown command \"{}\"", argv[i]);
    if (!meant.empty()) return fmt::format("{}; did you mean `{} {}`?", unknown, path_of_command(*app), meant);
    if (names.size() <= kMostListedCommands)
      return fmt::format("{}; choose one of: {}", unknown, fmt::join(names, ", "));
    names = most_similar(names, argv[i]);
    return names.empty() ? unknown : fmt::format("{}; the most similar: {}", unknown, fmt::join(names, ", "));
  }
  return "";
}

// "" unless the parser has met an unknown option that is similar to a known one.
std::string CommandLine::unknown_option() const {
  if (!guess_) return "";
  const CLI::App& command = chosen_command(*app_);
  std::vector<std::string> known;
  for (const auto* option : command.get_options()) {
    for (const auto& word : option->get_lnames()) known.push_back(word);
  }
  for (const auto& word : command.remaining()) {
    if (!word.starts_with("--")) continue;
    const std::string name = word.substr(0, word.find('='));
    const std::string meant = guess_(name.substr(2), known);
    if (!meant.empty()) return fmt::format("unknown option {}; did you mean --{}?", name, meant);
  }
  return "";
}

std::optional<int> CommandLine::parse(int argc, char** argv) {
  if (const auto problem = unknown_command(argc, argv); !problem.empty()) return refuse(problem);
  try {
    app_->parse(argc, argv);
  } catch (const CLI::Success& done) {
    if (!node_memory()) return app_->exit(done);
    std::ostringstream text;
    const int code = app_->exit(done, text, text);
    node_memory()->output += text.str();
    return code;
  } catch (const CLI::ParseError& error) {
    const CLI::App& command = chosen_command(*app_);
    if (commands_of(command).empty() || !command.remaining().empty()) {
      auto problem = unknown_option();
      const bool has_extras = dynamic_cast<const CLI::ExtrasError*>(&error) != nullptr;
      if (problem.empty() && has_extras) problem = unexpected_arguments(*app_, {argv + 1, argv + argc});
      return refuse(problem.empty() ? error.what() : problem);
    }
    fmt::print(stderr, "{}", help_text(describe_command(command)));
    return kWrongUsage;
  }
  return std::nullopt;
}

int CommandLine::refuse(const std::string& problem) const {
  if (node_mode()) {
    write_daemon_error(fmt::format("Error: {}\n", printable(problem)));
    return 1;
  }
  std::ostringstream text;  // not std::cerr, which bypasses a stderr that the program has replaced to mask its output
  app_->exit(CLI::ValidationError(printable(problem)), text, text);
  fmt::print(stderr, "{}", text.str());
  return kWrongUsage;
}

bool CommandLine::has_command(const std::string& name) const {
  const CLI::App* command = find_command(*app_, name);
  return command && command->parsed();
}

bool CommandLine::has_option(const std::string& word) const {
  const CLI::Option* option = chosen_command(*app_).get_option_no_throw(word);
  return option && option->count() > 0;
}

CommandHelp CommandLine::describe() const {
  return describe_command(*app_);
}

}  // namespace kubeloop
