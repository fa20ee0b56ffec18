// Lays out the help of a command for the terminal.
#include "libs/base/command_help.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cctype>
#include <utility>

#include "libs/base/text.hpp"
#include "libs/base/word_wrap.hpp"

namespace kubeloop {
namespace {

constexpr std::size_t kHelpWidth = 100;
constexpr std::size_t kLongestHelpTerm = 30;  // a longer one gets a line of its own

using HelpRows = std::vector<std::pair<std::string, std::string>>;

std::size_t widest_term(const HelpRows& rows) {
  std::size_t width = 0;
  for (const auto& [term, text] : rows) {
    if (term.size() <= kLongestHelpTerm) width = std::max(width, term.size());
  }
  return width;
}

std::string help_section(const std::string& heading, const HelpRows& rows, std::size_t term_width) {
  if (rows.empty()) return "";
  std::string out = "\n" + heading + ":\n";
  const std::size_t indent = term_width + 4;
  for (const auto& [term, text] : rows) {
    std::string start = "  " + term;
    if (term.size() > term_width) out += std::exchange(start, "") + "\n";
    start.resize(indent, ' ');
    out += wrap_words(start, text, indent, kHelpWidth);
  }
  return out;
}

// In the order in which the groups first occur.
std::string command_sections(const CommandHelp& parent) {
  HelpRows all;
  std::vector<std::pair<std::string, HelpRows>> groups;
  for (const auto& command : parent.commands) {
    auto group = std::ranges::find(groups, command.group, &std::pair<std::string, HelpRows>::first);
    if (group == groups.end()) group = groups.emplace(groups.end(), command.group, HelpRows());
    group->second.emplace_back(command.name, command.summary);
    all.emplace_back(command.name, command.summary);
  }
  std::string out;
  for (const auto& [heading, rows] : groups) out += help_section(heading, rows, widest_term(all));
  return out;
}

}  // namespace

std::string OptionHelp::spelling() const {
  if (is_positional()) return value;
  return fmt::format("{}{}{}", fmt::join(words, ", "), before_any(" ", value), value);
}

std::string CommandHelp::usage() const {
  if (!commands.empty()) return path + " COMMAND";
  std::string text = path;
  bool has_options = false;
  for (const auto& option : options) {
    if (option.is_required) {
      text += " " + option.spelling();
    } else if (option.is_positional()) {
      text += " [" + option.spelling() + "]";
    } else {
      has_options = true;
    }
  }
  return has_options ? text + " [options]" : text;
}

const CommandHelp* CommandHelp::find(const std::string& command) const {
  const auto found = std::ranges::find(commands, command, &CommandHelp::name);
  return found == commands.end() ? nullptr : &*found;
}

std::string help_text(const CommandHelp& command) {
  std::string summary = command.summary;
  if (!summary.empty() && !summary.starts_with("kubeloop")) summary[0] = static_cast<char>(std::toupper(summary[0]));
  std::string out = wrap_words("", summary + ".", 0, kHelpWidth) + "\nUsage: " + command.usage() + "\n";
  if (!command.examples.empty()) {
    out += command.examples.contains('\n') ? "\nExamples:\n" : "\nExample:\n";
    for (const auto line : split(command.examples, '\n')) out += fmt::format("  {}\n", line);
  }
  out += command_sections(command);
  HelpRows arguments, options;
  for (const auto& option : command.options) {
    (option.is_positional() ? arguments : options).emplace_back(option.spelling(), option.text);
  }
  out += help_section("Arguments", arguments, widest_term(arguments));
  out += help_section("Options", options, widest_term(options));
  if (!command.commands.empty()) out += "\n`" + command.path + " COMMAND --help` explains a command.\n";
  return out;
}

}  // namespace kubeloop
