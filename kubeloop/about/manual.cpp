// `kubeloop help` and `kubeloop version`. The help of all commands is also written as a man page and as the page
// docs/reference/commands.md, from the definitions of the options.
#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

#include "kubeloop/about/help_screens.hpp"
#include "kubeloop/about/manual_pages.hpp"
#include "kubeloop/command_runtime.hpp"
#include "kubeloop/options.hpp"
#include "kubeloop/results/fitted_text.hpp"
#include "kubeloop/results/screen.hpp"
#include "kubeloop/version_option.hpp"
#include "libs/base/text.hpp"
#include "libs/base/version.hpp"
#include "scenario-runner/language/did_you_mean.hpp"

namespace kubeloop::cli {
namespace {

using ManualRow = std::pair<std::string_view, std::string_view>;

constexpr ManualRow kExitCodes[] = {
    {"0", "success"},
    {"1",
     "an error in a file, in the cluster or in a step, output that could not be written, or for `status` a component "
     "that is not ready"},
    {"2", "invalid usage"},
    {"4",
     "`FAIL`: a check, manifest, change, request, connection, lab or exam does not pass, a rule is broken, or a "
     "decision changes. Or `CANNOT TELL`: nothing fails, but an input was not read, applied, run or judged (`leftOut` "
     "in JSON)"},
    {"5", "a timeout"},
    {"6", "the same seed gave a different history"},
    {"7", "an address or a lock is in use"},
    {"8", "a checker found a state that must never occur"},
    {"9", "the cluster did not reach the desired state after the faults had ended"},
    {"130", "interrupted by Ctrl-C"},
    {"255", "`ssh` cannot reach the node; otherwise `ssh` exits with the code of its command"},
};

constexpr ManualRow kVariables[] = {
    {"KUBELOOP_HOME",
     "the directory for clusters, labs and results; default: $XDG_STATE_HOME/kubeloop, otherwise "
     "~/.local/state/kubeloop"},
    {"KUBECONFIG",
     "the kubeconfig files, as for kubectl; with the kubeconfig of a lab, commands use the lab's cluster"},
    {"KUBELOOP_LABS", "a directory of labs to use instead of the built-in ones"},
    {"NO_COLOR", "turns colors off"},
    {"PAGER", "shows output that is longer than the terminal (default: less); an empty value turns that off"},
};

constexpr std::string_view kHabits =
    "Results go to stdout. Progress, notes and errors go to stderr. Without --name, a command uses the lab whose "
    "kubeconfig is in $KUBECONFIG, or else the cluster named \"kubeloop\". If that cluster does not exist, most "
    "commands use kubectl's current context; up, stop, down, repair and snapshot never do. After Ctrl-C, a command "
    "prints its results so far and lists the components that are still running. On a terminal, text is wrapped to its "
    "width, and long output goes through a pager; output into a pipe or a file is never changed.";

// Those without subcommands, in the order of the help.
void collect_commands(const CommandHelp& command, std::vector<CommandHelp>& found) {
  if (command.commands.empty()) found.push_back(with_grouped_options(command));
  for (const auto& subcommand : command.commands) collect_commands(subcommand, found);
}

std::string as_sentence(std::string text) {
  text[0] = static_cast<char>(std::toupper(text[0]));
  return text + ".";
}

std::string roff_text(std::string_view text) {
  std::string out = "\\&";  // a line may not begin with a dot
  for (const char c : text) {
    if (c == '\\') {
      out += "\\e";
    } else if (c == '-') {
      out += "\\-";
    } else if (c == '\'') {
      out += "\\(aq";
    } else {
      out += c;
    }
  }
  return out + "\n";
}

std::string roff_item(std::string_view term, std::string_view text) {
  return ".TP\n.B\n" + roff_text(term) + roff_text(text);
}

std::string roff_examples(const CommandHelp& command) {
  if (command.examples.empty()) return "";
  std::string out = ".PP\n.RS\n.nf\n";
  for (const auto line : split(command.examples, '\n')) out += roff_text(line);
  return out + ".fi\n.RE\n";
}

std::string markdown_cell(std::string_view text) {
  std::string out;
  for (const char c : text) {
    if (c == '|') out += '\\';
    out += c;
  }
  return out;
}

std::string markdown_row(std::string_view term, std::string_view text) {
  return fmt::format("| `{}` | {} |\n", markdown_cell(term), markdown_cell(text));
}

std::string markdown_index(const CommandHelp& program) {
  std::string out, group;
  for (const auto& command : program.commands) {
    if (std::exchange(group, command.group) != command.group) out += fmt::format("\n| {} | |\n|---|---|\n", group);
    std::string anchor = command.commands.empty() ? command.path : command.commands.front().path;
    std::ranges::replace(anchor, ' ', '-');
    out += fmt::format("| [`{}`](#{}) | {} |\n", command.name, anchor, markdown_cell(command.summary));
  }
  return out;
}

// Into a pipe, a page keeps its bytes.
void print_help(std::string_view text, bool is_markdown = false) {
  constexpr std::size_t kWidestPage = 120;
  const auto screen = screen_of(STDOUT_FILENO);
  if (!screen) {
    fmt::print("{}", text);
  } else if (is_markdown) {
    fmt::print("{}", fitted_markdown(text, std::min(screen->columns, kWidestPage)));
    if (text.contains(".md")) fmt::print("\n`kubeloop help NAME` shows a page that is cited as [NAME].\n");
  } else {
    fmt::print("{}", fitted_lines(text, screen->columns));
  }
}

// The first word is "topics", or names a page of the manual.
int print_manual_topic(const CommandHelp& program, const std::vector<std::string>& words) {
  if (words.size() > 1) {
    Terminal().error("The following argument was not expected: " + words[1]);
    return 2;
  }
  const BuiltInFile* file = find_manual_file(words[0]);
  if (file == nullptr) {
    print_help(manual_contents(command_names(program)));
  } else if (file->path.ends_with(".md")) {
    print_help(file->text, true);
  } else {
    fmt::print("{}", file->text);
  }
  return 0;
}

int refuse_help_word(const CommandHelp& parent, bool is_program, const std::string& word) {
  std::vector<std::string> names = command_names(parent);
  if (is_program) std::ranges::copy(manual_topics(command_names(parent)), std::back_inserter(names));
  const std::string meant = simulator::did_you_mean(word, names);
  std::string hint = is_program ? "; `kubeloop help topics` lists the pages of the manual" : "";
  if (!meant.empty()) hint = "; did you mean " + meant + "?";
  Terminal().error(
      fmt::format("`{}` has no command {}\"{}\"{}", parent.path, is_program ? "or topic " : "", word, hint));
  return 2;
}

}  // namespace

std::vector<std::string> command_names(const CommandHelp& parent) {
  std::vector<std::string> names;
  names.reserve(parent.commands.size());
  for (const auto& command : parent.commands) names.push_back(command.name);
  return names;
}

std::string man_page(const CommandHelp& program) {
  std::string out =
      fmt::format(".TH KUBELOOP 1 \"\" \"kubeloop {}\" \"User Commands\"\n.nh\n.ad l\n", release_version());
  out += ".SH NAME\nkubeloop \\- a Kubernetes control plane in miniature\n.SH SYNOPSIS\n" + roff_text(program.usage());
  out += ".SH DESCRIPTION\n" + roff_text(kHabits) + roff_examples(program) + ".SH COMMANDS\n";
  std::vector<CommandHelp> commands;
  collect_commands(program, commands);
  for (const auto& command : commands) {
    out += ".SS\n" + roff_text(command.usage()) + roff_text(as_sentence(command.summary)) + roff_examples(command);
    std::string group = "Options";
    for (const auto& option : command.options) {
      if (std::exchange(group, option.group) != option.group) out += ".PP\n" + roff_text(group + ":");
      out += roff_item(option.spelling(), option.text);
    }
  }
  out += ".SH EXIT STATUS\n";
  for (const auto& [code, meaning] : kExitCodes) out += roff_item(code, meaning);
  out += ".SH ENVIRONMENT\n";
  for (const auto& [name, meaning] : kVariables) out += roff_item(name, meaning);
  return out + ".SH SEE ALSO\n.BR kubectl (1)\n";
}

std::string markdown_page(const CommandHelp& program) {
  std::string out = "# Commands\n\n<!-- Made by `kubeloop help --markdown`. To change it, change the help. -->\n\n";
  out += std::string(kHabits) + "\n" + markdown_index(program);
  out += "\n## Exit codes\n\n| code | meaning |\n|---|---|\n";
  for (const auto& [code, meaning] : kExitCodes) out += markdown_row(code, meaning);
  out += "\n## Environment\n\n| variable | meaning |\n|---|---|\n";
  for (const auto& [name, meaning] : kVariables) out += markdown_row(name, meaning);
  std::vector<CommandHelp> commands;
  collect_commands(program, commands);
  for (const auto& command : commands) {
    out += fmt::format("\n## {}\n\n`{}`\n\n{}\n", command.path, command.usage(), as_sentence(command.summary));
    if (!command.examples.empty()) out += "\n```\n" + command.examples + "\n```\n";
    std::string group;
    for (const auto& option : command.options) {
      if (std::exchange(group, option.group) != option.group) out += fmt::format("\n| {} | |\n|---|---|\n", group);
      out += markdown_row(option.spelling(), option.text);
    }
  }
  return out;
}

int run_help(const CommandHelp& program, const HelpCommand& command) {
  if (command.wants_man_page || command.wants_markdown) {
    fmt::print("{}", command.wants_man_page ? man_page(program) : markdown_page(program));
    return 0;
  }
  const auto& words = command.words;
  const bool is_page = !words.empty() && (words[0] == "topics" || find_manual_file(words[0]) != nullptr);
  if (is_page && program.find(words[0]) == nullptr) return print_manual_topic(program, words);
  const CommandHelp* topic = &program;
  for (const auto& word : words) {
    const CommandHelp* found = topic->find(word);
    if (found == nullptr && topic == &program) {
      const std::string pages = search_manual(words, command_names(program));
      print_help(pages);
      if (!pages.empty()) return 0;
    }
    if (found == nullptr) return refuse_help_word(*topic, topic == &program, word);
    topic = found;
  }
  print_help(brief_help_text(*topic));
  if (words.size() == 1 && find_manual_file("guides/" + words[0]) != nullptr)
    Terminal().line("\nThe manual has more: kubeloop help guides/" + words[0]);
  return 0;
}

int run_version(const VersionCommand& command) {
  if (command.output == "json") {
    nlohmann::ordered_json versions = {
        {"version", release_version()}, {"commit", release_commit()}, {"kubernetes", kKubernetesVersion}};
    for (const auto release : kReleases) versions["kubernetesVersions"].push_back(release.text());
    print_json(versions);
  } else {
    fmt::print("{}\nKubernetes versions: {}\n", version_line(), known_versions_text());
  }
  return 0;
}

}  // namespace kubeloop::cli
