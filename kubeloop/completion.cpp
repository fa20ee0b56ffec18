// Finds the candidates for shell completion, from the same definitions as the options (declared in options.hpp).
#include "kubeloop/options.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "clusters/launcher/cluster_directory.hpp"
#include "kubeloop/built_in_files.hpp"
#include "scenario-runner/language/lint.hpp"

namespace kubeloop::cli {
namespace {

const std::vector<std::string>& code_names() {
  static const std::vector<std::string> kNames = [] {
    std::vector<std::string> names;
    for (const auto& code : simulator::lint_codes()) names.emplace_back(code.code);
    return names;
  }();
  return kNames;
}

// The values that completion suggests for an option.
std::vector<std::string> values_of(const OptionHelp& option, const std::vector<std::string>& clusters) {
  if (option.name == "--name" || option.name == "--on") return clusters;
  if (option.name == "--report") return {"html=", "json=", "junit=", "mermaid=", "text"};
  if (option.name == "--explain") return code_names();
  if (option.name == "COMPONENT") return simulator::component_names(simulator::ControlPlane());
  if (option.name == "ID") return lab_ids();
  if (option.name == "SCENARIO") return built_in_scenario_names();
  return option.choices;
}

bool takes_files(const OptionHelp& option) {
  constexpr std::string_view kPaths[] = {"FILE", "FOLDER", "DIR", "PATH", "SCENARIO..."};
  return std::ranges::any_of(kPaths, [&](std::string_view path) { return option.value.starts_with(path); });
}

class Finder {
 public:
  Finder(const std::string& prefix, const std::vector<std::string>& clusters) : prefix_(prefix), clusters_(clusters) {}

  void offer(const std::string& word) {
    if (word.starts_with(prefix_) && word != prefix_) found_.words.push_back(word);
  }
  void offer_values(const OptionHelp& option) {
    if (takes_files(option)) found_.are_files = true;
    for (const auto& value : values_of(option, clusters_)) offer(value);
  }
  void offer_options(const std::vector<OptionHelp>& options) {
    offer("--help");
    for (const auto& option : options) {
      for (const auto& word : option.words) {
        if (word.starts_with("--")) offer(word);
      }
    }
  }
  void offer_positionals(const std::vector<OptionHelp>& options) {
    for (const auto& option : options) {
      if (option.is_positional()) offer_values(option);
    }
  }
  Candidates take() {
    std::ranges::sort(found_.words);
    return std::move(found_);
  }

 private:
  const std::string& prefix_;
  const std::vector<std::string>& clusters_;
  Candidates found_;
};

// The option whose value follows `word`; null if there is none.
const OptionHelp* option_wanting_value(const CommandHelp& command, const std::string& word) {
  const auto found = std::ranges::find_if(command.options, [&](const OptionHelp& option) {
    return !option.value.empty() && std::ranges::count(option.words, word) > 0;
  });
  return found == command.options.end() ? nullptr : &*found;
}

}  // namespace

Candidates find_candidates(const std::vector<std::string>& words, const std::vector<std::string>& clusters) {
  Commands commands;
  const CommandHelp program = define_commands(commands).describe();
  const std::string last = words.empty() ? "" : words.back();
  const CommandHelp* command = &program;
  // The words after `help` are those of a command.
  for (std::size_t i = words.size() > 1 && words[0] == "help" ? 1 : 0; i + 1 < words.size(); ++i) {
    if (command->commands.empty()) break;
    command = command->find(words[i]);
    if (!command) return {};
  }
  Finder finder(last, clusters);
  if (const auto* option = words.size() > 1 ? option_wanting_value(*command, words[words.size() - 2]) : nullptr) {
    finder.offer_values(*option);
  } else if (last.starts_with('-')) {
    finder.offer_options(command->options);
  } else {
    for (const auto& subcommand : command->commands) finder.offer(subcommand.name);
    finder.offer_positionals(command->options);
  }
  return finder.take();
}

int print_candidates(const std::vector<std::string>& words) {
  auto candidates = find_candidates(words, simulator::cluster_names());
  for (const auto& word : candidates.words) fmt::print("{}\n", word);
  if (candidates.are_files) fmt::print(":files\n");
  return 0;
}

}  // namespace kubeloop::cli
