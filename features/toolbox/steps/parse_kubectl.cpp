// Parses the step `kubectl`, and rejects before the run what the simulated kubectl cannot do in a step. Declared in
// kubectl_step.hpp.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "clusters/spec/program_launch.hpp"
#include "features/toolbox/kubectl/command_line.hpp"
#include "features/toolbox/node_support.hpp"
#include "features/toolbox/steps/kubectl_step.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/text.hpp"
#include "libs/base/utf8.hpp"
#include "libs/os/shell/quoting.hpp"
#include "scenario-runner/language/confidential_files.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/parse.hpp"
#include "scenario-runner/language/parse_check.hpp"

namespace kubeloop::simulator {
namespace {

using kubelet_sim::Words;
using kubelet_sim::kubectl::CommandLineParts;
using nlohmann::json;

constexpr std::size_t kMaxKubectlWords = 1000;
constexpr std::size_t kMaxShownKubectlBytes = 1000;
// Longer than the progress deadline of a Deployment, for which `kubectl rollout status` waits.
constexpr Duration kDefaultKubectlTime = std::chrono::minutes(15);

// The commands that need a terminal, a stream into a container or credentials, each with what to do instead.
constexpr std::pair<std::string_view, std::string_view> kCommandsOutsideSteps[] = {
    {"exec", "use the step exec-in"},
    {"attach", "use kubectl logs"},
    {"cp", "use the step exec-in, which takes stdin"},
    {"port-forward", "use the check reaches"},
    {"create token", "--as system:serviceaccount:NAMESPACE:NAME acts as a ServiceAccount"},
    {"edit", "use kubectl patch"}};

Result<Words> split_kubectl_line(const std::string& line) {
  if (trim(line).empty()) return Words();
  auto words = split_command(line);
  if (!words) return failure(400, "BadRequest", "the command has a quote that is not closed");
  for (const auto& word : std::span(words->begin(), std::ranges::find(*words, "--"))) {
    if (word.empty() || word.find_first_not_of("|&;<>") != std::string::npos) continue;
    return failure(400, "BadRequest",
                   fmt::format(R"("{}" needs a shell, but the step runs one kubectl command; it can have "stdin", and )"
                               R"(a check of "stdout")",
                               word));
  }
  return words;
}

// The result begins with "kubectl", whether or not the author has written it.
Result<Words> kubectl_words(const json& command) {
  const auto is_word = [](const json& word) { return word.is_string() || word.is_number_integer(); };
  Result<Words> words = Words();
  if (command.is_string()) {
    words = split_kubectl_line(command.get<std::string>());
  } else if (command.is_array() && std::ranges::all_of(command, is_word)) {
    for (const json& word : command) words->push_back(word.is_string() ? word.get<std::string>() : word.dump());
  } else {
    return failure(400, "BadRequest", "a kubectl command is a string or a list of words, it is " + short_json(command));
  }
  if (!words) return words;
  if (words->empty() || words->front() != "kubectl") words->insert(words->begin(), "kubectl");
  if (words->size() == 1) return failure(400, "BadRequest", "kubectl needs a command, such as `get pods`");
  if (words->size() > kMaxKubectlWords)
    return failure(400, "BadRequest", fmt::format("the command has more than {} words", kMaxKubectlWords));
  return words;
}

// "" if a step can run it.
std::string unsimulated_in_step(const CommandLineParts& line) {
  for (const auto& [command, advice] : kCommandsOutsideSteps) {
    if (line.command == command) return fmt::format("kubectl {} is not simulated in a step; {}", command, advice);
  }
  for (const char* flag : {"stdin", "attach"}) {
    if (line.flags.has(flag) && line.flags.value(flag) != "false")
      return fmt::format("kubectl {} --{} is not simulated in a step; leave it out, and then use kubectl logs",
                         line.command, flag);
  }
  for (const char* flag : {"kubeconfig", "server", "token", "client-certificate", "client-key"}) {
    if (line.flags.has(flag))
      return fmt::format("--{} is not simulated in a step, which is the administrator of the scenario's cluster; --as "
                         "acts as another user",
                         flag);
  }
  return "";
}

void hide_flag_value(Words& words, const std::string& value, std::size_t kept_bytes) {
  if (value.size() <= kept_bytes) return;
  for (auto& word : words) {
    if (word != value && !(word.starts_with('-') && word.ends_with(value))) continue;
    word = word.substr(0, word.size() - value.size() + kept_bytes) + "(hidden)";
  }
}

Words without_secret_words(Words words, const CommandLineParts& line) {
  const auto is_secret = [](const std::string& word) { return to_lower(word).starts_with("secret"); };
  if (std::ranges::none_of(line.flags.operands, is_secret)) return words;
  for (const auto& literal : line.flags.all("from-literal")) hide_flag_value(words, literal, literal.find('=') + 1);
  for (const char* flag : {"docker-password", "patch"}) {
    for (const auto& value : line.flags.all(flag)) hide_flag_value(words, value, 0);
  }
  return words;
}

std::string shown_kubectl_line(Words words) {
  constexpr std::string_view kPlain = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-+=:,@%";
  for (auto& word : words) {
    if (word.empty() || word.find_first_not_of(kPlain) != std::string::npos) word = kubelet_sim::in_single_quotes(word);
  }
  const std::string line = fmt::format("{}", fmt::join(words, " "));
  return line.size() <= kMaxShownKubectlBytes ? line : fmt::format("{}...", utf8_prefix(line, kMaxShownKubectlBytes));
}

// A command line that kubectl rejects is an error, unless the step expects it to fail.
void check_kubectl_line(Source& source, const std::string& pointer, KubectlStep& step) {
  const auto line = kubelet_sim::kubectl::read_command_line(step.command);
  step.shown = shown_kubectl_line(line ? without_secret_words(step.command, *line) : step.command);
  if (line) {
    const std::string problem = unsimulated_in_step(*line);
    if (!problem.empty()) source.fail("KL106", pointer, problem);
  } else if (step.exit_code == 0 || !kubelet_sim::unsimulated_part_of_kubectl(step.command).empty()) {
    const std::string& message = line.error().message;
    source.fail("KL106", pointer, message.substr(0, message.find('\n')));
  }
}

void take_written_files(Source& source, const json& files, const std::string& pointer, KubectlStep& step) {
  if (files.is_object() && files.size() <= kMaxKubectlEntries && std::ranges::all_of(files, &json::is_string)) {
    files.get_to(step.files);
  } else {
    source.fail("KL103", pointer, fmt::format(R"("files" maps at most {} paths to their texts)", kMaxKubectlEntries));
  }
}

// `command` begins with "kubectl".
std::vector<KubectlPath> paths_of_kubectl(const std::vector<std::string>& command) {
  using enum KubectlPath::Use;
  std::vector<KubectlPath> paths;
  const auto line = kubelet_sim::kubectl::read_command_line(command);
  if (!line) return paths;
  const auto& flags = line->flags;
  const auto add = [&paths](std::string_view name, KubectlPath::Use use) {
    if (!name.empty() && name != "-" && !name.contains("://")) paths.push_back({std::string(name), use});
  };
  const bool is_recursive = flags.has("recursive") && flags.value("recursive") != "false";
  for (const auto& list : flags.all("filename")) {
    for (const auto name : split(list, ',')) add(name, is_recursive ? kManifestTree : kManifests);
  }
  for (const char* flag : {"from-file", "from-env-file"}) {
    for (const auto& list : flags.all(flag)) {
      for (const auto source : split(list, ',')) add(source.substr(source.find('=') + 1), kData);
    }
  }
  for (const char* flag : {"patch-file", "cert", "key", "custom"}) add(flags.value(flag), kManifests);
  const std::string output = flags.value("output");
  if (output.contains("-file=")) add(std::string_view(output).substr(output.find('=') + 1), kManifests);
  if (output.ends_with("-file")) add(flags.value("template"), kManifests);
  add(flags.value("kustomize"), kKustomization);
  if (line->command == "kustomize") add(flags.operands.size() > 1 ? flags.operands[1] : ".", kKustomization);
  return paths;
}

}  // namespace

Step parse_kubectl_step(Source& source, const json& value, const std::string& pointer) {
  KubectlStep kubectl;
  kubectl.within = kDefaultKubectlTime;
  if (value.is_object()) {
    Fields fields(source, value, pointer, "a kubectl step");
    fields.require("command");
    fields.get("command");
    parse_command_options(source, fields, kubectl);
    if (const json* files = fields.get("files")) take_written_files(source, *files, fields.pointer("files"), kubectl);
    fields.finish();
    if (!value.contains("command")) return {.action = std::move(kubectl)};
  }
  const std::string at = value.is_object() ? pointer + "/command" : pointer;
  if (auto words = kubectl_words(value.is_object() ? value["command"] : value)) {
    kubectl.command = std::move(*words);
    check_kubectl_line(source, at, kubectl);
  } else {
    source.fail("KL103", at, words.error().message());
  }
  if (auto files = read_kubectl_files(source.path, paths_of_kubectl_step(value))) {
    kubectl.files.merge(*files);
  } else {
    source.fail("KL401", at, files.error().message());
  }
  note_kubectl_files(kubectl.command, kubectl.files, kubectl.stdin_text);
  Step step{.text = kubectl.shown};
  step.action = std::move(kubectl);
  return step;
}

std::vector<KubectlPath> paths_of_kubectl_step(const json& value) {
  if (value.contains("files")) return {};
  const auto words = kubectl_words(value.is_object() ? api::member_of(value, "command") : value);
  return words ? paths_of_kubectl(*words) : std::vector<KubectlPath>();
}

Result<Step> step_of_typed_kubectl(const Words& command, json& written) {
  if (!std::ranges::all_of(command, is_valid_utf8)) return failure(400, "BadRequest", "the command is not UTF-8");
  written = Words(command.begin() + 1, command.end());
  const auto line = kubelet_sim::kubectl::read_command_line(command);
  if (line && std::ranges::count(line->flags.all("filename"), "-") > 0) {
    const auto input = read_input_file("-");
    if (!input) return failure(input.error());
    if (!is_valid_utf8(*input)) return failure(400, "BadRequest", "stdin is not UTF-8");
    written = json{{"command", written}, {"stdin", *input}};
  }
  const api::YamlDocument document{written};
  Source source("", document);
  Step step = parse_kubectl_step(source, written, "");
  if (source.has_error()) return failure(400, "BadRequest", source.findings().front().message);
  written = with_own_files(written, std::get<KubectlStep>(step.action));
  return step;
}

}  // namespace kubeloop::simulator
