// Reads the files *.help, and lays them out as kubectl does. In these files, "== COMMAND" begins a section, and each
// line of a section is one of:
//   TEXT            the description; its first line is the summary
//   usage: TEXT     what follows the name of the command
//   # TEXT, $ TEXT  the comment of an example, and its command
//   --FLAG TEXT     what the flag does. The section "*" has those that many commands share.
//   missing: WORDS  flags and subcommands that only the real kubectl has
//   instead: WORD TEXT  what the refusal of one of those advises
#include "features/toolbox/kubectl/help.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

constexpr std::string_view kNoDescription = "(no description)";

struct HelpSection {
  std::vector<std::string_view> description, examples, missing;
  std::string_view usage;
  std::map<std::string_view, std::string_view> flags;
  std::map<std::string_view, std::string_view> advice;

  void add(std::string_view line) {
    const auto space = std::min(line.find(' '), line.size());
    const std::string_view first = line.substr(0, space), rest = trim(line.substr(space));
    if (first == "usage:") {
      usage = rest;
    } else if (first == "missing:") {
      std::ranges::copy(split(rest, ' '), std::back_inserter(missing));
    } else if (first == "instead:") {
      advice[rest.substr(0, rest.find(' '))] = rest.substr(rest.find(' ') + 1);
    } else if (first == "#" || first == "$") {
      examples.push_back(line);
    } else if (first.starts_with("--")) {
      flags[first.substr(2)] = rest;
    } else if (!line.empty()) {
      description.push_back(line);
    }
  }
};

const HelpSection& help_section(std::string_view command) {
  static const auto kSections = [] {
    std::map<std::string_view, HelpSection> sections;
    std::string_view current;
    for (const auto& file : embedded_kubectl_help()) {
      for (auto line : split(file.text, '\n')) {
        if (line.starts_with("==")) {
          current = trim(line.substr(2));
        } else {
          sections[current].add(line);
        }
      }
    }
    return sections;
  }();
  static const HelpSection kUndescribed;
  const auto found = kSections.find(command);
  return found == kSections.end() ? kUndescribed : found->second;
}

std::string_view summary_of_section(const HelpSection& section) {
  return section.description.empty() ? kNoDescription : section.description[0];
}

std::string described_flags(std::string_view flags, const HelpSection& own) {
  std::map<std::string_view, std::string> by_name;
  for (auto flag : split(flags, ' ')) {
    if (flag.empty()) continue;
    const auto names = split(flag.substr(0, flag.find('=')), ',');
    const auto& texts = own.flags.contains(names[0]) ? own.flags : help_section("*").flags;
    const std::string letter = names.size() > 1 ? fmt::format("-{}, ", names[1]) : "";
    by_name[names[0]] = fmt::format("    {}--{}{}:\n\t{}\n\n", letter, names[0], flag.ends_with('=') ? "=''" : "",
                                    texts.contains(names[0]) ? texts.at(names[0]) : kNoDescription);
  }
  std::string text;
  for (const auto& entry : by_name) text += entry.second;
  return text;
}

std::string described_examples(const HelpSection& section) {
  std::string text;
  for (auto line : section.examples) {
    if (line.starts_with('#')) text += text.empty() ? "Examples:\n" : "\n";
    text += concatenated({"  ", line.starts_with('#') ? line : line.substr(2), "\n"});
  }
  return text.empty() ? "" : text + "\n";
}

}  // namespace

std::string help_text(const CommandHelp& declared) {
  const HelpSection& section = help_section(declared.command);
  const std::string prefix = declared.command.empty() ? "" : declared.command + " ";
  std::string text = concatenated({summary_of_section(section), "\n\n"});
  for (std::size_t i = 1; i < section.description.size(); ++i)
    text += concatenated({" ", section.description[i], "\n"});
  if (section.description.size() > 1) text += "\n";
  text += described_examples(section);
  if (!declared.subcommands.empty()) {
    text += "Available Commands:\n";
    for (const auto& name : declared.subcommands)
      text += fmt::format("  {:<21} {}\n", name, summary_of_section(help_section(prefix + name)));
    text += "\n";
  }
  if (const std::string flags = described_flags(declared.flags, section); !flags.empty()) text += "Options:\n" + flags;
  if (!section.missing.empty()) text += fmt::format("Not simulated: {}\n\n", fmt::join(section.missing, " "));
  const std::string_view operands = section.usage.empty() && !declared.subcommands.empty() ? "COMMAND" : section.usage;
  text += fmt::format("Usage:\n  kubectl {}{}{}[options]\n\n", prefix, operands, operands.empty() ? "" : " ");
  if (!declared.subcommands.empty())
    text += fmt::format("\"kubectl {}<command> --help\" describes a command.\n", prefix);
  return text + "\"kubectl options\" lists the options that all commands have.\n";
}

std::string global_flags_help(std::string_view flags) {
  const HelpSection& section = help_section("options");
  return fmt::format("All commands have these options:\n\n{}Not simulated: {}\n", described_flags(flags, section),
                     fmt::join(section.missing, " "));
}

bool is_only_in_real_kubectl(std::string_view command, std::string_view word) {
  return std::ranges::count(help_section(command).missing, word) > 0 ||
         (word.starts_with('-') && std::ranges::count(help_section("options").missing, word) > 0);
}

std::string way_around(std::string_view command, std::string_view word) {
  const auto& advice = help_section(command).advice;
  if (advice.contains(word)) return std::string(advice.at(word));
  return fmt::format("`kubectl help{}{}` lists what is", before_any(" ", command), command);
}

}  // namespace kubeloop::kubelet_sim::kubectl
