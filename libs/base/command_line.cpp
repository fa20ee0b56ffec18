// Declares, checks and parses the options and subcommands of a program (CommandLine, CommandOption) with CLI11.
#include "libs/base/command_line.hpp"

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include "libs/base/time.hpp"

namespace kubeloop {
namespace {

constexpr int kWrongUsage = 2;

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

}  // namespace

CommandOption& CommandOption::required() {
  option_->required();
  return *this;
}

CommandOption& CommandOption::in_range(double lowest, double highest) {
  option_->check(CLI::Range(lowest, highest));
  return *this;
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
  option_->check(CLI::IsMember(std::move(words)));
  return *this;
}

CommandOption& CommandOption::checked(const ValueCheck& check, const std::string& type) {
  option_->check(CLI::Validator([check](std::string& text) { return check(text); }, type));
  return *this;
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
    : owned_(std::make_unique<CLI::App>(description, program)), app_(owned_.get()) {}
CommandLine::CommandLine(CLI::App* command) : app_(command) {}
CommandLine::~CommandLine() = default;
CommandLine::CommandLine(CommandLine&&) noexcept = default;

template <class T>
CommandOption CommandLine::add(const std::string& names, T& target, const std::string& help) {
  return CommandOption(app_->add_option(names, target, help));
}

template <>
CommandOption CommandLine::add(const std::string& names, bool& target, const std::string& help) {
  return CommandOption(app_->add_flag(names, target, help));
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
  return CommandOption(app_->add_option_function<std::string>(names, take, help));
}

CommandLine CommandLine::add_command(const std::string& name, const std::string& help) {
  app_->require_subcommand(1);
  return CommandLine(app_->add_subcommand(name, help));
}

void CommandLine::set_version(const std::string& version) {
  app_->set_version_flag("--version", version);
}

std::optional<int> CommandLine::parse(int argc, char** argv) {
  // CLI11 would only say that a subcommand is required.
  std::string known;
  for (int i = 1; i < argc && argv[i][0] != '-' && !command_names(known).empty(); ++i) {
    const auto names = command_names(known);
    if (std::ranges::count(names, argv[i]) == 0) {
      return refuse("unknown command \"" + std::string(argv[i]) +
                    "\"; choose one of: " + CLI::detail::join(names, ", "));
    }
    known += (known.empty() ? "" : " ") + std::string(argv[i]);
  }
  try {
    app_->parse(argc, argv);
  } catch (const CLI::ParseError& error) {
    return app_->exit(error) == 0 ? 0 : kWrongUsage;
  }
  return std::nullopt;
}

int CommandLine::refuse(const std::string& problem) const {
  app_->exit(CLI::ValidationError(problem));
  return kWrongUsage;
}

bool CommandLine::has_command(const std::string& name) const {
  const CLI::App* command = find_command(*app_, name);
  return command && command->parsed();
}

std::vector<std::string> CommandLine::command_names(const std::string& name) const {
  const CLI::App* app = name.empty() ? app_ : find_command(*app_, name);
  if (!app) return {};
  std::vector<std::string> names;
  for (const auto* command : commands_of(*app)) names.push_back(command->get_name());
  return names;
}

std::vector<OptionShape> CommandLine::options_of(const std::string& name) const {
  const CLI::App* app = name.empty() ? app_ : find_command(*app_, name);
  if (!app) return {};
  std::vector<OptionShape> shapes;
  for (const auto* option : app->get_options()) {
    OptionShape shape{option->get_name(), {}, option->get_positional(), option->get_items_expected_max() > 0};
    for (const auto& word : option->get_lnames()) shape.words.push_back("--" + word);
    for (const auto& letter : option->get_snames()) shape.words.push_back("-" + letter);
    shapes.push_back(std::move(shape));
  }
  return shapes;
}

}  // namespace kubeloop
