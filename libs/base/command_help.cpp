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

std::string help_section(const std::string& heading, const HelpRows& rows, std::size_t term_width) {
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

// Rows under their headings, which are printed in the order in which they first occur.
class HelpSections {
 public:
  void add(const std::string& heading, const std::string& term, const std::string& text) {
    auto group = std::ranges::find(groups_, heading, &Group::first);
    if (group == groups_.end()) group = groups_.emplace(groups_.end(), heading, HelpRows());
    group->second.emplace_back(term, text);
    if (term.size() <= kLongestHelpTerm) term_width_ = std::max(term_width_, term.size());
  }

  std::string text() const {
    std::string out;
    for (const auto& [heading, rows] : groups_) out += help_section(heading, rows, term_width_);
    return out;
  }

 private:
  using Group = std::pair<std::string, HelpRows>;
  std::vector<Group> groups_;
  std::size_t term_width_ = 0;
};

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
  HelpSections commands, arguments, options;
  for (const auto& one : command.commands) commands.add(one.group, one.name, one.summary);
  for (const auto& option : command.options) {
    if (option.is_positional()) {
      arguments.add("Arguments", option.spelling(), option.text);
    } else {
      options.add(option.group, option.spelling(), option.text);
    }
  }
  out += commands.text() + arguments.text() + options.text();
  if (!command.commands.empty()) out += "\n`" + command.path + " COMMAND --help` explains a command.\n";
  return out;
}

}  // namespace kubeloop
