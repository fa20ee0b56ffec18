// Lists the commands whose output is not ordinary text, and those whose output may be long.
#include "kubeloop/output_rules.hpp"

#include <algorithm>
#include <iterator>

#include "kubeloop/results/standard_streams.hpp"

namespace kubeloop::cli {
namespace {

// The rule of the chosen command. `help` fits its pages itself.
OutputRule output_rule_of(const CommandLine& line) {
  std::vector<OutputRule> rules = {{.command = "help", .is_verbatim = true, .is_data = true, .is_paged = true},
                                   {.command = "completion", .is_verbatim = true, .is_data = true},
                                   {.command = "kubeconfig", .is_data = true},
                                   {.command = "logs", .is_data = true, .is_paged = true},
                                   {.command = "explain", .is_paged = true},
                                   {.command = "lint", .is_paged = true},
                                   {.command = "flow", .is_paged = true}};
  std::ranges::copy(command_features().output_rules, std::back_inserter(rules));
  const auto found = std::ranges::find_if(rules, [&line](const auto& rule) { return line.has_command(rule.command); });
  return found == rules.end() ? OutputRule() : *found;
}

// Whether -o or --output names a format for programs.
bool asks_for_data(const std::vector<std::string>& arguments) {
  for (std::size_t i = 0; i < arguments.size() && arguments[i] != "--"; ++i) {
    const std::string& word = arguments[i];
    if (!word.starts_with("-o") && !word.starts_with("--output")) continue;
    const bool has_next_as_value = (word == "-o" || word == "--output") && i + 1 < arguments.size();
    const std::string& format = has_next_as_value ? arguments[i + 1] : word;
    if (!format.ends_with("text") && !format.ends_with("table")) return true;
  }
  return false;
}

}  // namespace

void choose_output_rules(const CommandLine& line, const std::vector<std::string>& arguments) {
  const OutputRule rule = output_rule_of(line);
  if (rule.is_verbatim) print_verbatim_from_now_on();
  if (asks_for_data(arguments) || line.has_option("--schema")) return;
  if (!rule.is_data) fit_stdout_from_now_on();
  const bool is_live = line.has_option("--follow") || line.has_option("--ui");
  if ((rule.is_paged && !is_live) || line.has_option("--list")) page_stdout_from_now_on();
}

}  // namespace kubeloop::cli
