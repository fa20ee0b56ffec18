// Parses the options and subcommands of a program. Wraps CLI11, whose headers are slow to compile, so only
// command_line.cpp includes them. The variables that options write to must outlive the CommandLine.
#pragma once
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "libs/base/command_help.hpp"

namespace CLI {
class App;
class Option;
}  // namespace CLI

namespace kubeloop {

// Returns an error message for an invalid value, or "" for a valid one.
using ValueCheck = std::function<std::string(const std::string&)>;

// Refines one option: `line.add("--port", port, "...").in_range(0, 65535).shows_default()`.
class CommandOption {
 public:
  explicit CommandOption(CLI::Option* option) : option_(option) {}
  CommandOption& required();
  CommandOption& in_range(double lowest, double highest);
  CommandOption& at_least(double lowest);
  CommandOption& one_of(std::vector<std::string> words);
  // `type` names the value in the help text, for example "SEED".
  CommandOption& checked(const ValueCheck& check, const std::string& type = "");
  CommandOption& excludes(const CommandOption& other);
  CommandOption& named(const std::string& type);
  CommandOption& shows_default();
  // The option may be repeated, with one value each time, so that it does not consume the words after it.
  CommandOption& repeatable();
  CommandOption& value_may_be_missing();

 private:
  CLI::Option* option_;
};

// The known word that the user may have meant by another one, or "".
using WordGuess = std::function<std::string(const std::string& word, const std::vector<std::string>& known)>;

// The options of a program or of one subcommand.
class CommandLine {
 public:
  explicit CommandLine(const std::string& description, const std::string& program = "");
  ~CommandLine();
  CommandLine(CommandLine&&) noexcept;

  // `names` is "--port", "-v,--v", or "FILE" for a positional argument. A bool is a flag without a value. A Duration is
  // written as in Go ("1m30s") and must be greater than zero. Instantiated in command_line.cpp for the types in use.
  template <class T>
  CommandOption add(const std::string& names, T& target, const std::string& help);
  // Like add(), but passes the text of the value to `take`.
  CommandOption add_reader(const std::string& names, std::function<void(const std::string&)> take,
                           const std::string& help);
  // A flag that may be repeated, as in -vv; `count` is how often it was given.
  CommandOption add_counter(const std::string& names, int& count, const std::string& help);
  // Adds a subcommand such as "up". The user must then give exactly one of the subcommands. The result must not outlive
  // this object.
  CommandLine add_command(const std::string& name, const std::string& help);
  // The subcommands and options that are added from now on stand under this heading in the help.
  void begin_group(const std::string& heading) { group_ = heading; }
  // Lines that the help shows as examples.
  void set_examples(const std::string& lines);
  // Adds --version.
  void set_version(const std::string& version, const std::string& help = "print the version");
  // Lets parse() suggest a command or an option in place of an unknown one.
  void set_guess(WordGuess guess) { guess_ = std::move(guess); }

  // Parses the program's arguments. Returns an exit code when the program should end now: 0 after --help or --version,
  // 2 for wrong usage, which has been reported on stderr. Otherwise returns nothing.
  std::optional<int> parse(int argc, char** argv);
  // Reports `problem` on stderr and returns exit code 2. For errors that involve several options, after parse().
  int refuse(const std::string& problem) const;
  // A `name` may have several words: "lab start".
  bool has_command(const std::string& name) const;
  // Whether the user has given this option, such as "--name", to the subcommand that was chosen.
  bool has_option(const std::string& word) const;

  // This command with all its options and subcommands.
  CommandHelp describe() const;

 private:
  explicit CommandLine(CLI::App* command);
  std::string unknown_command(int argc, char** argv) const;
  std::string unknown_option() const;

  std::unique_ptr<CLI::App> owned_;  // null for a command
  CLI::App* app_;
  std::string group_;  // "": "Commands" or "Options"
  WordGuess guess_;
};

}  // namespace kubeloop
