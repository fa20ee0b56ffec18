// Describes the stages of a parsed Dockerfile, with the user and the commands of each step.
#include "features/labs/grading/dockerfile.hpp"

#include <algorithm>

#include "features/toolbox/docker/dockerfile.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/catalogue.hpp"
#include "libs/os/shell/text_format.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;

// The simple commands of a script, each as a list of words.
json commands_of_run(std::string_view script) {
  json commands = json::array();
  const std::string joined = kubelet_sim::replace_all(std::string(script), "\\\n", " ");
  char quote = 0;
  for (std::size_t begin = 0, at = 0; at <= joined.size(); ++at) {
    const char c = at < joined.size() ? joined[at] : '\n';
    if (quote != 0 ? c == quote : c == '"' || c == '\'') quote = quote == 0 ? c : '\0';
    const bool is_redirection = c == '&' && at > 0 && joined[at - 1] == '>';
    if (at < joined.size() && (quote != 0 || is_redirection || !std::string_view("&|;\n").contains(c))) continue;
    auto words = kubelet_sim::split_command(std::string_view(joined).substr(begin, at - begin));
    words.erase(words.begin(), std::ranges::find_if(words, [](const auto& word) { return !word.contains('='); }));
    if (!words.empty() && !words[0].starts_with('#') && !words[0].starts_with("<<")) commands.push_back(words);
    begin = at + 1;
  }
  return commands;
}

json docker_step(const kubelet_sim::docker::Instruction& instruction) {
  json step = {{"instruction", instruction.name}, {"flags", json::object()}, {"commands", json::array()}};
  for (const auto& [name, value] : instruction.flags) step["flags"][name] = value;
  step["words"] = instruction.list.value_or(kubelet_sim::split_command(instruction.text));
  std::string text = instruction.text;
  for (const auto& document : instruction.here_documents) {
    for (const auto line : split(document.text, '\n')) {
      if (!trim(line).starts_with('#')) text.append("\n").append(trim(line));
    }
  }
  if (instruction.name == "run")
    step["commands"] = instruction.list ? json::array({step["words"]}) : commands_of_run(text);
  step["text"] = std::move(text);
  return step;
}

}  // namespace

Result<json> read_dockerfile(std::string_view text) {
  const auto file = kubelet_sim::docker::parse_dockerfile(text);
  if (!file) return failure(file.error());
  json stages = json::array();
  for (const auto& stage : file->stages) {
    json described = {
        {"image", trim(stage.image, "\"'")}, {"name", stage.name}, {"user", "root"}, {"steps", json::array()}};
    for (const auto& instruction : stage.steps) {
      json step = docker_step(instruction);
      if (instruction.name == "user") described["user"] = step["words"][0];
      step["user"] = described["user"];
      described["steps"].push_back(std::move(step));
    }
    stages.push_back(std::move(described));
  }
  return stages;
}

}  // namespace kubeloop::lab
