// What the help says about a command, as data, and its form for the terminal. CommandLine fills it from the definitions
// of the options, so help, manual and shell completion cannot differ from what the program accepts. Pure.
#pragma once
#include <string>
#include <vector>

namespace kubeloop {

struct OptionHelp {
  std::string name;                // "--output", or "FILE" for a positional argument
  std::vector<std::string> words;  // as typed: "-o", "--output"; none for a positional argument
  std::string value;               // "FILE", "text|json"; "" for a flag
  std::vector<std::string> choices;
  std::string text;
  std::string group;  // the heading under which it is listed
  bool is_required = false;

  bool is_positional() const { return words.empty(); }
  // "-o, --output text|json", "FILE..."
  std::string spelling() const;
};

struct CommandHelp {
  std::string name;  // "start"
  std::string path;  // "kubeloop lab start"
  std::string summary;
  std::string group;     // the heading under which its parent lists it
  std::string examples;  // lines
  std::vector<OptionHelp> options;
  std::vector<CommandHelp> commands;

  // "kubeloop lab start ID [options]"
  std::string usage() const;
  // The subcommand with that name; null if there is none.
  const CommandHelp* find(const std::string& command) const;
};

// Lines of at most 100 characters.
std::string help_text(const CommandHelp& command);

}  // namespace kubeloop
