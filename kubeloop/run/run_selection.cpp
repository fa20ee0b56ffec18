// Selects what `kubeloop run` runs: the scenario files, the combinations of their parameters, and real or virtual time.
// Declared in run.hpp.
#include "kubeloop/run/run.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <optional>

#include "clusters/launcher/credentials.hpp"
#include "clusters/spec/component_options.hpp"
#include "kubeloop/borrowed_answer.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/command_features.hpp"
#include "kubeloop/run/path_advice.hpp"
#include "kubeloop/run/time_choice.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/missing_feature.hpp"
#include "libs/base/whole_files.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/host_access.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/language/manifest_file.hpp"
#include "scenario-runner/language/time_needs.hpp"
#include "scenario-runner/steps/engine.hpp"

namespace kubeloop::cli {
namespace {

using namespace simulator;

constexpr int kUsage = static_cast<int>(Verdict::kUsage);
constexpr int kError = static_cast<int>(Verdict::kError);

// Parses "replicas=3".
std::optional<Settings> read_settings(const std::vector<std::string>& texts, Terminal& terminal) {
  Settings settings;
  for (const auto& text : texts) {
    auto equals = text.find('=');
    if (equals == 0 || equals == std::string::npos) {
      terminal.error("--set takes NAME=VALUE, not \"" + text + "\"");
      return std::nullopt;
    }
    if (!settings.emplace(text.substr(0, equals), text.substr(equals + 1)).second) {
      terminal.error("--set gives \"" + text.substr(0, equals) + "\" twice");
      return std::nullopt;
    }
  }
  return settings;
}

// A parameter that no scenario has is probably a typo.
bool are_known(const Settings& settings, const std::vector<SelectedRun>& runs, Terminal& terminal) {
  for (const auto& [name, value] : settings) {
    bool is_known = std::ranges::any_of(runs, [&](const SelectedRun& run) {
      return std::ranges::any_of(run.scenario.parameters, [&](const auto& one) { return one.first == name; });
    });
    if (is_known) continue;
    terminal.error("--set " + name + "=" + value + ": no scenario has a parameter \"" + name + "\" in its matrix");
    return false;
  }
  return true;
}

// Gives the scenarios the store and the API servers that the command asks for.
Result<void> replace_control_planes(const RunCommand& command, std::vector<SelectedRun>& runs) {
  if (command.store.wants_etcd() && !command.on.empty()) {
    return failure(400, "BadRequest", "--name uses a cluster with the store and the API servers that it has");
  }
  for (auto& run : runs) {
    ClusterRecord record;
    auto chosen = choose_store(with_control_plane(command.store, run.scenario.control_plane), record);
    if (!chosen) return chosen;
    run.scenario.control_plane = record.plane;
  }
  return {};
}

std::expected<std::vector<SelectedRun>, int> read_all(const std::vector<InputFile>& files, const Settings& settings,
                                                      const Definitions* installed, Terminal& terminal) {
  std::vector<SelectedRun> runs;
  for (const auto& file : files) {
    auto scenarios = load_scenarios(file, settings, installed);
    if (!scenarios) {
      terminal.error(scenarios.error().message());
      return std::unexpected(kError);
    }
    const bool has_answer = !scenarios->empty() && !scenarios->front().answer.empty();
    const bool is_borrowed = has_answer && has_borrowed_answer(read_input(file).value_or(""));
    if (is_borrowed) terminal.line(fmt::format("note: {}: {}", file.path(), kBorrowedAnswerNote));
    for (auto& scenario : *scenarios) {
      if (is_borrowed) scenario.answer.clear();
      SelectedRun run;
      run.file = file.path();
      run.scenario = std::move(scenario);
      runs.push_back(std::move(run));
    }
  }
  return runs;
}

// Adds nothing if the cluster does not respond; the run then says why.
awaitable<int> read_installed_kinds(std::string cluster, Definitions* installed, const Env& env,
                                    boost::asio::io_context& context) {
  const auto server = connect_to_cluster(env, context, cluster);
  if (!server) co_return 0;
  client::ApiClient client(**server, {.actor = "kubeloop"});
  auto listing = client.list(kCustomResourceDefinitions, {});
  const auto text = co_await with_deadline(env, 30s, std::move(listing));
  const auto list = nlohmann::json::parse(text ? text->value_or("") : "", nullptr, false);
  for (nlohmann::json definition : api::member_of(list, "items")) {
    definition["apiVersion"] = "apiextensions.k8s.io/v1";
    definition["kind"] = "CustomResourceDefinition";
    installed->add(definition);
  }
  co_return 0;
}

bool was_found(const std::vector<InputFile>& files, const std::string& path) {
  const auto is_named = [&path](const InputFile& file) { return file.path() == path && file.is_named(); };
  return !path.empty() && std::ranges::none_of(files, is_named);
}

// Has no steps, and so only reports that the scenario was left out.
SelectedRun run_that_is_left_out(const SelectedRun& run, const std::string& why) {
  SelectedRun empty{.file = run.file, .is_virtual = true};
  empty.scenario.name = run.scenario.name;
  empty.scenario.left_out.push_back({.stage = LeftOut::Stage::kNotRun,
                                     .subject = "scenario " + run.scenario.name,
                                     .cause = other_time_entry().cause,
                                     .text = why,
                                     .remedy = "name its kind of time in spec.times, so that it is skipped",
                                     .file = run.file});
  return empty;
}

// Gives each run its kind of time. One that has none is an error, unless it was found in a directory. Then it is
// skipped if its spec.times says so, and else left out.
std::expected<RunSelection, int> with_times(const RunCommand& command, std::vector<SelectedRun> runs,
                                            const std::vector<InputFile>& files, Terminal& terminal) {
  RunSelection selection;
  std::size_t left_out = 0;
  for (auto& run : runs) {
    const auto choice = choose_time(command, run.scenario);
    if (choice) {
      if (!choice->note.empty()) terminal.line("note: " + choice->note);
      run.is_virtual = choice->is_virtual;
      selection.runs.push_back(std::move(run));
    } else if (was_found(files, run.file) && std::ranges::count(run.scenario.accepted, other_time_entry()) == 0) {
      selection.runs.push_back(run_that_is_left_out(run, choice.error()));
      terminal.line("note: left out " + choice.error());
      ++left_out;
    } else if (was_found(files, run.file)) {
      terminal.line("note: skipped " + choice.error());
      selection.skipped.push_back({run.scenario.name, choice.error()});
    } else {
      terminal.error(choice.error());
      return std::unexpected(kUsage);
    }
  }
  if (selection.runs.size() > left_out) return selection;
  terminal.error("nothing is left to run");
  return std::unexpected(kUsage);
}

// Returns 0, or the exit code of an error that it has printed.
int adapt_clusters(const RunCommand& command, std::vector<SelectedRun>& runs, Terminal& terminal) {
  if (!command.scheduler_config.empty()) {
    auto config = load_scheduler_config(command.scheduler_config);
    if (!config) return terminal.fail(config.error());
    for (auto& run : runs) run.scenario.components["scheduler"].config = *config;
  }
  for (auto& run : runs) {
    if (command.release) run.scenario.release = command.release;
  }
  if (auto replaced = replace_control_planes(command, runs); !replaced) {
    terminal.error(replaced.error().message());
    return kUsage;
  }
  return 0;
}

std::vector<PathContents> contents_of_all(const std::vector<std::string>& paths) {
  std::vector<PathContents> all;
  all.reserve(paths.size());
  for (const auto& path : paths) all.push_back(contents_of(path));
  return all;
}

// For "oci://..." and "REPOSITORY/CHART", as Helm takes them; "" if the command has no such path.
std::string remote_chart_advice(const RunCommand& command) {
  for (const auto& path : command.files) {
    const auto slash = path.find('/');
    const bool has_two_words = slash != std::string::npos && slash > 0 && slash == path.rfind('/') &&
                               !path.contains('.') && !path.ends_with('/') && !path_exists(path.substr(0, slash));
    if (!path.starts_with("oci://") && !has_two_words) continue;
    const std::string name = path.substr(path.rfind('/') + 1);
    return fmt::format("{0}: no such file or directory. kubeloop downloads nothing; if this is a chart, use\n"
                       "  helm pull --untar {1} && kubeloop run {2}",
                       path, shell_word(path), shell_word("./" + name.substr(0, name.find_first_of(":@"))));
  }
  return "";
}

bool is_for_another_command(const PathContents& contents) {
  using enum PathKind;
  return !contents.gives_manifests() && contents.kind != kScenarios && contents.kind != kWorkloads &&
         contents.kind != kUnknown;
}

// The reader of a directory of plain manifests names the files that it leaves out. Helm and Kustomize do not.
void note_unrendered_parts(const PathContents& contents, Terminal& terminal) {
  const auto package = package_at(contents.path);
  if (!package) return;
  if (!contents.scenarios.empty()) {
    terminal.line(fmt::format("note: {} {}, so these scenarios run only if you name them: {}", contents.path,
                              what_path_is(contents), first_paths(contents.scenarios)));
  }
  const std::string other = contents.path + "/kustomization.yaml";
  if (package->kind == PathKind::kChart && package_at(other))
    terminal.line("note: " + other + " is left out, because Chart.yaml is beside it; to check it, name it");
}

// The user may have meant these manifests, so the scenarios beside them must not make the command pass.
bool accept_other_manifests(const RunCommand& command, const std::vector<PathContents>& given, Terminal& terminal) {
  for (const auto& contents : given) {
    if (contents.other_manifests.empty()) continue;
    const std::string text = fmt::format("{} has scenarios, and manifests that they do not check: {}", contents.path,
                                         first_paths(contents.other_manifests));
    if (!command.means_scenarios && command.selector.empty()) {
      terminal.error(fmt::format("{}\nTo check the manifests, name them, or --exclude the scenarios. To run the "
                                 "scenarios, name them: {}",
                                 text, first_paths(contents.scenarios)));
      return false;
    }
    terminal.line("warning: " + text);
  }
  return true;
}

// Unlike the cluster of a run, one that is running calls the URLs of webhooks. A scenario has many ways to add one.
Result<void> check_for_running_cluster(const std::vector<InputFile>& files) {
  const auto found = std::ranges::find(files, false, &InputFile::may_reach_host);
  if (found == files.end()) return {};
  return failure(host_access_refusal(found->path() + ": with --name, it could make the cluster call webhooks"));
}

bool has_webhook_url(const nlohmann::json& object) {
  const auto has_url = [](const nlohmann::json& hook) { return api::member_of(hook, "clientConfig").contains("url"); };
  const auto& conversion = api::member_of(api::member_of(object, "spec"), "conversion");
  const auto& webhooks = api::member_of(object, "webhooks");
  return has_url(api::member_of(conversion, "webhook")) || std::any_of(webhooks.begin(), webhooks.end(), has_url);
}

// The same for manifests in directories.
Result<void> check_for_running_cluster(const Scenario& scenario, const std::vector<PathContents>& given) {
  for (const Step& step : scenario.steps) {
    const auto* apply = std::get_if<ApplyStep>(&step.action);
    if (apply == nullptr) continue;
    for (const auto& manifest : apply->origins) {
      const bool is_found = manifest && !manifest->trace && manifest->path != "stdin" &&
                            std::ranges::count(given, manifest->path, &PathContents::path) == 0;
      if (is_found && has_webhook_url(manifest->document.value))
        return failure(host_access_refusal(manifest->path + ": with --name, the cluster would call its URL"));
    }
  }
  return {};
}

std::expected<RunSelection, int> select_manifests(const RunCommand& command, const std::vector<PathContents>& given,
                                                  Terminal& terminal, std::vector<FileFinding>* findings) {
  std::string problem;
  const ManifestOptions& options = command.manifests;
  const bool has_chart = std::ranges::count(given, PathKind::kChart, &PathContents::kind) > 0;
  if (!command.shrink_to.empty() || !command.selector.empty())
    problem = "--shrink and --selector need a scenario; --save makes one of manifests";
  if (!has_chart && !command.settings.empty()) problem = "--set needs a Helm chart or a scenario";
  if (!has_chart && (!options.values.empty() || !options.release_name.empty()))
    problem = "--values and --release-name need a Helm chart";
  if (!has_chart && !options.helm_options.empty()) problem = "--helm-option needs a Helm chart";
  const bool has_kustomization = std::ranges::count(given, PathKind::kKustomization, &PathContents::kind) > 0;
  if (!has_kustomization && !options.kustomize_options.empty()) problem = "--kustomize-option needs a kustomization";
  for (const auto& contents : given) {
    const bool has_only_scenarios = contents.kind == PathKind::kScenarios && !contents.is_mixed;
    if (!has_only_scenarios && contents.kind != PathKind::kWorkloads) continue;
    problem = name_or_path(contents.path) +
              " is not a plain manifest. Scenarios cannot be combined with manifests, or with --then, --nodes, "
              "--cluster-config, --project, --image, --namespace, --save, --declare or a kubectl command";
  }
  if (!problem.empty()) {
    terminal.error(problem);
    return std::unexpected(kUsage);
  }
  for (const auto& contents : given) note_unrendered_parts(contents, terminal);
  std::vector<FileFinding> unwanted;
  const auto& manifests = command_features().manifests;
  auto scenario = manifests ? manifests->scenario_of(command, terminal, findings ? *findings : unwanted)
                            : missing_feature("running manifests without a scenario", "manifests");
  if (!scenario) return std::unexpected(terminal.fail(scenario.error()));
  if (!command.on.empty() && !command.allows_host_access) {
    if (auto allowed = check_for_running_cluster(*scenario, given); !allowed)
      return std::unexpected(terminal.fail(allowed.error()));
  }
  std::vector<SelectedRun> runs = {{"", std::move(*scenario)}};
  if (const int code = adapt_clusters(command, runs, terminal); code != 0) return std::unexpected(code);
  return with_times(command, std::move(runs), {}, terminal);
}

std::expected<RunSelection, int> select_scenarios(const RunCommand& command, const std::vector<std::string>& paths,
                                                  const std::vector<PathContents>& given,
                                                  const api::LabelSelector& selector, Terminal& terminal) {
  auto settings = read_settings(command.settings, terminal);
  if (!settings) return std::unexpected(kUsage);
  if (!accept_other_manifests(command, given, terminal)) return std::unexpected(kUsage);
  auto files = find_scenario_files(paths, [&](const std::string& note) { terminal.line("note: " + note); });
  if (!files) {
    terminal.error(files.error().message());
    return std::unexpected(kUsage);
  }
  for (auto& file : *files) {
    const bool is_built_in = name_or_path(file.path()) != file.path();
    file = file.with_host_access(command.allows_host_access || is_built_in);
  }
  if (auto allowed = command.on.empty() ? Result<void>() : check_for_running_cluster(*files); !allowed)
    return std::unexpected(terminal.fail(allowed.error()));
  const auto installed = command.on.empty() ? nullptr : std::make_unique<Definitions>();
  const int read = installed ? run_real(std::bind_front(read_installed_kinds, command.on, installed.get())) : 0;
  if (read != 0) return std::unexpected(read);
  if (!lint_before_run(*files, installed.get())) return std::unexpected(kError);
  auto runs = read_all(*files, *settings, installed.get(), terminal);
  if (!runs) return std::unexpected(runs.error());
  if (!are_known(*settings, *runs, terminal)) return std::unexpected(kUsage);
  std::erase_if(*runs, [&](const SelectedRun& run) { return !selector.matches(run.scenario.labels); });
  if (runs->empty()) {
    terminal.error(fmt::format("no scenario of {} has labels that match \"{}\"",
                               files->size() == 1 ? "1 file" : fmt::format("{} files", files->size()),
                               command.selector));
    return std::unexpected(kUsage);
  }
  if (const int code = adapt_clusters(command, *runs, terminal); code != 0) return std::unexpected(code);
  return with_times(command, std::move(*runs), *files, terminal);
}

}  // namespace

std::expected<RunSelection, int> select_runs(const RunCommand& command, Terminal& terminal,
                                             std::vector<FileFinding>* findings) {
  if (const std::string conflict = time_conflict(command); !conflict.empty()) {
    terminal.error(conflict);
    return std::unexpected(kUsage);
  }
  auto selector = api::parse_label_selector(command.selector);
  if (!selector) {
    terminal.error("--selector: " + selector.error().message());
    return std::unexpected(kUsage);
  }
  if (const std::string advice = remote_chart_advice(command); !advice.empty()) {
    terminal.error(advice);
    return std::unexpected(kError);
  }
  const auto paths = with_built_in_scenarios(command.files);
  if (!paths) return std::unexpected(terminal.fail(paths.error()));
  std::vector<PathContents> given = contents_of_all(*paths);
  std::ranges::move(contents_of_all(command.manifests.next), std::back_inserter(given));
  if (const auto wrong = std::ranges::find_if(given, is_for_another_command); wrong != given.end()) {
    terminal.error(path_advice(*wrong));
    return std::unexpected(kError);
  }
  // Its kind is unknown, and the reader of scenarios would name its own, lower limit.
  const auto is_oversized = [](const PathContents& contents) {
    std::error_code error;
    return std::filesystem::file_size(contents.path, error) > api::kMaxManifestBytes && !error;
  };
  if (command.manifests != ManifestOptions() || std::ranges::any_of(given, &PathContents::gives_manifests) ||
      std::ranges::any_of(given, is_oversized))
    return select_manifests(command, given, terminal, findings);
  return select_scenarios(command, *paths, given, *selector, terminal);
}

}  // namespace kubeloop::cli
