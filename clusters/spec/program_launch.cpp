// Reads the command of a scheduler, and makes the command that is really run.
#include "clusters/spec/program_launch.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <optional>
#include <utility>

#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/yaml.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

using api::member_of;
using nlohmann::json;

constexpr const char* kDefaultSchedulerName = "default-scheduler";

json plain_configuration() {
  return {{"apiVersion", "kubescheduler.config.k8s.io/v1"}, {"kind", "KubeSchedulerConfiguration"}};
}

json profiles_named(const std::set<std::string>& names) {
  json profiles = json::array();
  for (const auto& name : names) profiles.push_back({{"schedulerName", name}});
  return profiles;
}

std::set<std::string> profile_names(const json& configuration) {
  std::set<std::string> names;
  for (const json& profile : member_of(configuration, "profiles")) {
    const json& name = member_of(profile, "schedulerName");
    names.insert(name.is_string() ? name.get<std::string>() : kDefaultSchedulerName);
  }
  if (names.empty()) names.insert(kDefaultSchedulerName);
  return names;
}

// Null if the text is something else.
json configuration_in_text(const std::string& text) {
  const auto documents = api::parse_yaml(text, "");
  if (!documents || documents->size() != 1) return nullptr;
  const json& document = documents->front().value;
  return member_of(document, "kind") == "KubeSchedulerConfiguration" ? document : json();
}

// Removes "--NAME VALUE" and "--NAME=VALUE", and returns the last value.
std::optional<std::string> take_flag(std::vector<std::string>& words, const std::string& name) {
  std::optional<std::string> value;
  for (auto word = words.begin() + 1; word != words.end();) {
    if (word->starts_with(name + "=")) {
      value = word->substr(name.size() + 1);
      word = words.erase(word);
    } else if (*word == name && word + 1 != words.end()) {
      value = *(word + 1);
      word = words.erase(word, word + 2);
    } else {
      ++word;
    }
  }
  return value;
}

Result<void> take_configuration(ProgramLaunch& launch) {
  auto others = launch.words;
  const auto path = take_flag(others, "--config");
  if (!path) return {};
  const std::string file = (std::filesystem::path(launch.command.folder) / *path).lexically_normal();
  const auto text = read_user_file(file, {.pipes = Pipes::kRefuse});
  if (!text) return failure(text.error());
  json document = configuration_in_text(*text);
  if (document.is_null() && text->contains("KubeSchedulerConfiguration")) {
    const auto parsed = api::parse_yaml(*text, file);
    return failure(400, "BadRequest",
                   parsed ? file + ": expected one KubeSchedulerConfiguration" : parsed.error().message());
  }
  if (document.is_null()) {
    launch.takes_flags = false;  // it is the file of another sort of program
  } else {
    launch.configuration = std::move(document);
    launch.words = std::move(others);
    launch.names_configuration = true;
  }
  return {};
}

}  // namespace

Result<std::vector<std::string>> split_command(std::string_view line) {
  std::vector<std::string> words;
  bool is_in_word = false;
  char quote = 0;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const char c = line[i];
    if (quote == 0 && is_space(c)) {
      is_in_word = false;
      continue;
    }
    if (!std::exchange(is_in_word, true)) words.emplace_back();
    if (c == quote) {
      quote = 0;
    } else if (quote == 0 && (c == '"' || c == '\'')) {
      quote = c;
    } else if (c == '\\' && quote != '\'' && i + 1 < line.size()) {
      words.back() += line[++i];
    } else {
      words.back() += c;
    }
  }
  if (quote != 0) return failure(400, "BadRequest", "the scheduler's command has a quote that is not closed");
  if (words.empty()) return failure(400, "BadRequest", "the scheduler's command is empty");
  return words;
}

Result<ProgramLaunch> read_launch(const ComponentSetup& setup) {
  auto words = split_command(setup.program.line);
  if (!words) return failure(words.error());
  ProgramLaunch launch{setup.program, std::move(*words), configuration_in_text(setup.config)};
  launch.takes_flags = !setup.program.line.contains(kKubeconfigWord);
  if (auto taken = take_configuration(launch); !taken) return failure(taken.error());
  if (launch.takes_flags) {
    // None of them may lead it to another cluster.
    launch.names_kubeconfig = take_flag(launch.words, "--kubeconfig").has_value();
    take_flag(launch.words, "--master");
  }
  if (launch.configuration.is_null()) {
    launch.configuration = plain_configuration();
    if (!setup.program.names.empty()) launch.configuration["profiles"] = profiles_named(setup.program.names);
  }
  launch.names = setup.program.names.empty() ? profile_names(launch.configuration) : setup.program.names;
  return launch;
}

std::string configuration_text(const ProgramLaunch& launch, const std::string& kubeconfig) {
  constexpr int kNoLimit = 100'000;
  json configuration = launch.configuration;
  configuration["parallelism"] = 1;
  configuration["leaderElection"] = {{"leaderElect", false}};
  configuration["clientConnection"] = {{"kubeconfig", kubeconfig}, {"qps", kNoLimit}, {"burst", kNoLimit}};
  return api::to_yaml(configuration);
}

std::vector<std::string> launch_words(const ProgramLaunch& launch, const std::string& kubeconfig,
                                      const std::string& configuration) {
  std::vector<std::string> words = launch.words;
  for (auto& word : words) {
    const auto at = word.find(kKubeconfigWord);
    if (at != std::string::npos) word.replace(at, kKubeconfigWord.size(), kubeconfig);
  }
  if (launch.takes_flags || launch.names_configuration) words.push_back("--config=" + configuration);
  if (launch.takes_flags || launch.names_kubeconfig) words.push_back("--kubeconfig=" + kubeconfig);
  if (!launch.takes_flags) return words;
  words.insert(words.end(), {"--leader-elect=false", "--secure-port=0"});
  // With this, kube-scheduler logs the scores of all nodes. It can do so only in text.
  if (!launch.command.line.contains("--logging-format")) words.emplace_back("--vmodule=schedule_one=10");
  return words;
}

bool has_refused_flags(std::string_view log) {
  constexpr std::array kComplaints = {"unknown",    "unrecognized", "unrecognised",   "not defined",
                                      "unexpected", "bad option",   "no such option", "invalid option"};
  constexpr std::array kFlags = {"-config", "-kubeconfig", "-leader-elect", "-secure-port", "-vmodule"};
  return std::ranges::any_of(split(log, '\n'), [&](std::string_view line) {
    const std::string lower = to_lower(line);
    const auto has = [&lower](const char* part) { return lower.contains(part); };
    return std::ranges::any_of(kComplaints, has) && std::ranges::any_of(kFlags, has) && !has("unknown field");
  });
}

ComponentSetup scheduler_setup(const std::map<std::string, ComponentSetup>& components) {
  const auto found = components.find("scheduler");
  return found == components.end() ? ComponentSetup() : found->second;
}

Result<json> configuration_of(const ComponentSetup& setup) {
  if (setup.program.line.empty())
    return setup.config.empty() ? plain_configuration() : configuration_in_text(setup.config);
  auto launch = read_launch(setup);
  return launch ? Result<json>(std::move(launch->configuration)) : failure(launch.error());
}

Result<std::set<std::string>> served_names(const ComponentSetup& setup) {
  if (!setup.program.names.empty()) return setup.program.names;
  const auto configuration = configuration_of(setup);
  if (!configuration) return failure(configuration.error());
  return profile_names(*configuration);
}

Result<std::set<std::string>> rescheduled_names(const StateFile& state, const ComponentSetup& setup) {
  return state.reschedules_all ? served_names(setup) : state.rescheduled;
}

ComponentSetup driver_setup(ComponentSetup setup, const std::set<std::string>& names) {
  json configuration = plain_configuration();
  configuration["profiles"] = profiles_named(names);
  setup.config = configuration.dump();
  setup.program = {};
  return setup;
}

}  // namespace kubeloop::simulator
