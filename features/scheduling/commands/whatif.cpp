// `kubeloop whatif`: reads a dump and the question, and prints the answer.
#include "features/scheduling/whatif/whatif.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <utility>

#include "clusters/spec/component_options.hpp"
#include "features/scheduling/commands/dump_reading.hpp"
#include "features/scheduling/commands/scheduling_commands.hpp"
#include "features/scheduling/whatif/accepted_file.hpp"
#include "features/web/commands/ui.hpp"
#include "features/web/report/html.hpp"
#include "kubeloop/long_work.hpp"
#include "kubeloop/results/reports.hpp"
#include "kubeloop/results/result_file.hpp"
#include "kubeloop/results/standard_streams.hpp"
#include "kubeloop/run/path_advice.hpp"
#include "kubeloop/run/run.hpp"
#include "libs/base/printable.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/user_file.hpp"
#include "libs/base/whole_files.hpp"
#include "scenario-runner/language/host_access.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/loading.hpp"
#include "scenario-runner/language/manifest_file.hpp"

namespace kubeloop::cli {
namespace {

// A chart is not rendered here, because only the user knows the name and the values of its release.
Result<void> check_plain_manifests(const simulator::PathContents& contents) {
  using enum simulator::PathKind;
  if (const auto package = simulator::package_at(contents.path)) {
    return failure(400, "BadRequest",
                   fmt::format("{} {}; render it: `{} {} | kubeloop whatif --apply - ...`", contents.path,
                               what_path_is(contents),
                               package->kind == kChart ? "helm template RELEASE" : "kubectl kustomize",
                               shell_word(package->path)));
  }
  if (contents.kind == kManifests || contents.kind == kUnknown || contents.is_mixed) return {};
  if (contents.kind == kOtherYaml) return {};  // read_manifests() says what it lacks
  return failure(400, "BadRequest", path_advice(contents));
}

Result<void> read_manifests(const std::string& path, std::vector<nlohmann::json>& manifests) {
  if (auto plain = check_plain_manifests(simulator::contents_of(path)); !plain) return plain;
  if (const auto link = simulator::outward_manifest_link(path))
    return failure(403, "Forbidden", *link + ": a link leads out of the repository; to apply it, name it");
  const auto warn = [](const simulator::FileFinding& found) {
    if (found.is_warning) Terminal().line(fmt::format("warning: {}:{}: {}", found.path, found.line, found.text));
  };
  const auto documents =
      simulator::read_manifests(path, warn, [](const std::string& line) { Terminal().line("note: " + line); });
  if (!documents) return failure(documents.error());
  for (const auto& one : *documents) {
    nlohmann::json manifest = one->document.value;
    if (!manifest.is_object() || !manifest["kind"].is_string() || !manifest["apiVersion"].is_string() ||
        !manifest["metadata"].is_object()) {
      return failure(400, "BadRequest", path + ": expected manifests with apiVersion, kind and metadata");
    }
    manifests.push_back(std::move(manifest));
  }
  return {};
}

Result<std::vector<simulator::NodePool>> read_node_pools(const std::string& path) {
  if (path.empty()) return {};
  auto cluster = simulator::load_cluster_file(simulator::InputFile::named(path));
  if (!cluster) return failure(cluster.error());
  std::erase_if(cluster->node_pools, [](const simulator::NodePool& pool) { return !pool.scaling; });
  if (cluster->node_pools.empty())
    return failure(400, "BadRequest", path + ": \"nodePools\" has no pool with a \"max\"");
  return std::move(cluster->node_pools);
}

Result<std::vector<simulator::AcceptedWeakness>> read_accepted(const WhatIfCommand& command) {
  const std::string& path = command.accepted_file;
  if (path.empty()) return {};
  if (command.updates_accepted) {
    if (is_device_or_pipe(path)) return failure(400, "BadRequest", "--update-accepted needs a file, not " + path);
    if (auto writable = check_edited_file(path); !writable) return failure(writable.error());
  }
  if (std::error_code ignored; path != "-" && !std::filesystem::exists(path, ignored)) {
    if (command.updates_accepted) return {};
    return failure(400, "BadRequest", path + ": no such file; add --update-accepted to write it");
  }
  const auto text = simulator::read_input_file(path);
  return text ? simulator::parse_accepted_file(*text, path) : failure(text.error());
}

// Reads the file again, because somebody may have edited it during the simulation.
Result<void> update_accepted(const std::string& path, const std::vector<simulator::AcceptedWeakness>& needed,
                             const std::vector<simulator::AcceptedWeakness>& obsolete, Terminal& terminal) {
  const auto before = path_exists(path) ? read_user_bytes(path) : Result<std::string>("");
  const auto update = before ? update_accepted_file(*before, path, needed, obsolete) : failure(before.error());
  if (!update) return failure(update.error());
  if (auto written = update->bytes == *before ? Result<void>() : write_edited_file(path, update->bytes); !written)
    return written;
  terminal.line(
      fmt::format("{}: {} added, {} removed, {} in all", path, update->added, update->removed.size(), update->all));
  for (const auto& [entry, is_comment_now] : update->removed) {
    terminal.line(fmt::format("  {}: {}, {}, {}{}", is_comment_now ? "now a comment" : "removed", entry.object,
                              entry.when, entry.metric,
                              entry.reason.empty() ? "" : "; its reason: " + printable_line(entry.reason)));
  }
  return {};
}

// A log of CI gets a line now and then.
simulator::Spectator what_if_spectator(Terminal& terminal) {
  static constexpr Duration kLinePeriod = 30s;
  simulator::Spectator spectator{.has_quit = Interruption::is_requested};
  terminal.begin_briefly("Simulating");
  spectator.on_progress = [&terminal, began = monotonic_time(), told = Duration()](std::int64_t done,
                                                                                   std::int64_t all) mutable {
    terminal.count(done, all, "runs");
    const Duration elapsed = monotonic_time() - began;
    if (terminal.is_interactive() || elapsed - told < kLinePeriod) return;
    told = elapsed;
    terminal.line(fmt::format("{} of {} runs{}", done, all, time_left_text(done, all, elapsed)));
  };
  return spectator;
}

struct WhatIfResult {
  const simulator::WhatIfAnswer& answer;
  KubernetesRelease release;
  bool lists_all;
};

std::string what_if_text_report(const WhatIfResult& result, const std::string& /*path*/) {
  std::string text = simulator::what_if_text(result.answer, result.lists_all);
  if (result.release != KubernetesRelease())
    text.insert(text.find('\n') + 1, "Kubernetes: " + result.release.text() + "\n");
  return text;
}

const ReportTable<WhatIfResult>& what_if_report_table() {
  static const ReportTable<WhatIfResult> table(
      {{{"text"}, what_if_text_report},
       {{"json", Syntax::kJson},
        [](const WhatIfResult& result, const std::string&) {
          auto document = simulator::what_if_json(result.answer);
          document["kubernetesVersion"] = result.release.text();
          return document.dump(2, ' ', true, nlohmann::json::error_handler_t::replace) + "\n";
        }},
       {{"junit", Syntax::kMarkup},
        [](const WhatIfResult& result, const std::string&) { return simulator::what_if_junit(result.answer); }},
       {{"html", Syntax::kMarkup},
        [](const WhatIfResult& result, const std::string&) {
          return simulator::page_of_lead("whatif", simulator::what_if_lead(result.answer));
        }},
       {{.name = "text", .target = ReportFormat::Target::kStdout}, what_if_text_report}},
      [](const WantedReport& report, const CommandFailure& failure) {
        return plain_failure_report(report, failure, "works", false);
      });
  return table;
}

bool names_surge(const WhatIfCommand& command) {
  const auto is_option = [](const std::string& word) { return word == "--surge" || word.starts_with("--surge="); };
  return std::ranges::any_of(command.words, is_option);
}

Result<simulator::WhatIfQuestion> read_question(const WhatIfCommand& command) {
  simulator::WhatIfQuestion question;
  question.removed_nodes.insert(command.removed_nodes.begin(), command.removed_nodes.end());
  question.removed_zones.insert(command.removed_zones.begin(), command.removed_zones.end());
  question.wants_fewest_nodes = command.wants_fewest_nodes;
  question.tries_each_node = command.tries_each_node;
  question.tries_each_zone = command.tries_each_zone;
  question.wants_page = command.shows_page;
  question.namespace_ = command.namespace_;
  question.plays = command.plays;
  question.workers = command.workers;
  question.shard = simulator::parse_shard(command.shard).value_or(simulator::Shard());
  question.upgraded_nodes = command.upgraded_nodes;
  if (names_surge(command)) question.surge = command.surge;
  question.autoscales = command.autoscales;
  for (const auto& text : command.limits) question.limits.push_back(simulator::parse_what_if_limit(text).value());
  question.command = "kubeloop";
  for (const auto& word : command.words) question.command += " " + shell_word(word);
  question.cluster = command.source.paths.empty() ? command.source.context
                                                  : fmt::format("{}", fmt::join(command.source.paths, ", "));
  auto accepted = read_accepted(command);
  if (!accepted) return failure(accepted.error());
  question.accepted = std::move(*accepted);
  question.accepts_all = command.updates_accepted;
  auto pools = read_node_pools(command.pools_file);
  if (!pools) return failure(pools.error());
  question.node_pools = std::move(*pools);
  for (std::size_t i = 0; i < simulator::kRemovalNames.size(); ++i) {
    if (command.removal == simulator::kRemovalNames.at(i)) question.removal = static_cast<simulator::Removal>(i);
  }
  for (const auto& text : command.additions) question.additions.push_back(simulator::parse_node_addition(text).value());
  for (const auto& path : command.manifests) {
    if (auto read = read_manifests(path, question.manifests); !read) return failure(read.error());
  }
  if (!command.manifests.empty() && question.manifests.empty())
    return failure(400, "BadRequest", command.manifests.front() + ": the file contains no manifests");
  auto config = command.config.empty() ? Result<std::string>() : simulator::load_scheduler_config(command.config);
  if (!config) return failure(config.error());
  question.config = std::move(*config);
  return question;
}

bool reports_text_on_stdout(const WhatIfCommand& command) {
  return std::ranges::count(command.reports, "text") > 0;
}

// "" if the options fit together.
std::string what_if_option_conflict(const WhatIfCommand& command) {
  if (!command.shard.empty() && !command.tries_each_node && !command.tries_each_zone)
    return "--shard divides the failures of --each-node and --each-zone";
  if (!command.accepted_file.empty() && command.limits.empty())
    return "--accepted needs limits, such as --fail-if 'downtime>+0' --fail-if 'missing>+0'";
  if (command.updates_accepted && command.accepted_file.empty()) return "--update-accepted needs --accepted FILE";
  if (command.updates_accepted && !command.shard.empty()) return "--update-accepted needs all failures, and no --shard";
  if (reports_text_on_stdout(command) && command.output != "text")
    return "--report text and -o json both write to stdout; use --report json=FILE";
  return "";
}

int simulate_change(WhatIfCommand& command, const Reports& reports) {
  Terminal terminal;
  if (!command.source.is_given()) return refuse_missing_dump("whatif", terminal);
  if (command.removed_nodes.empty() && command.removed_zones.empty() && command.additions.empty() &&
      command.manifests.empty() && !command.wants_fewest_nodes && !command.tries_each_node &&
      !command.tries_each_zone && command.upgraded_nodes.empty()) {
    terminal.error(
        "whatif needs a change: --remove-node, --remove-zone, --add-nodes, --upgrade-nodes, --apply, --fewest-nodes, "
        "--each-node or --each-zone");
    return static_cast<int>(simulator::Verdict::kUsage);
  }
  if (names_surge(command) && command.upgraded_nodes.empty()) {
    terminal.error("--surge belongs to --upgrade-nodes");
    return static_cast<int>(simulator::Verdict::kUsage);
  }
  if (const std::string conflict = what_if_option_conflict(command); !conflict.empty()) {
    terminal.error(conflict);
    return static_cast<int>(simulator::Verdict::kUsage);
  }
  const auto question = read_question(command);
  if (!question) return terminal.fail(question.error());
  if (auto fetched = fetch_context(command.source, terminal); !fetched) return terminal.fail(fetched.error());
  const Interruption interruption;
  std::signal(SIGPIPE, SIG_IGN);  // a worker may have died
  simulator::Dump dump;
  if (auto read = read_dumps(std::move(command.source), false, command.release, dump, terminal); !read) {
    return terminal.fail(read.error());
  }
  dump.goes_on = [](std::size_t, std::size_t) { return !Interruption::is_requested(); };  // workers show nothing
  const KubernetesRelease release = dump.header.release;
  auto answer = simulator::answer_what_if(std::move(dump), *question, what_if_spectator(terminal));
  terminal.done();
  if (Interruption::is_requested()) return terminal.fail({500, kInterruptedReason, "interrupted"});
  if (!answer) return terminal.fail(answer.error());
  const bool updates = command.updates_accepted && answer->passes();
  const auto obsolete = updates ? std::exchange(answer->obsolete_entries, {}) : answer->obsolete_entries;
  const WhatIfResult result{*answer, release, command.lists_all};
  if (const auto written = reports.write(what_if_report_table().of(result)); !written)
    return terminal.fail(written.error());
  if (updates && check_stdout()) {  // main() tells of a stdout that has failed
    const auto updated = update_accepted(command.accepted_file, answer->needed_entries, obsolete, terminal);
    if (!updated) return terminal.fail(updated.error());
  } else if (command.updates_accepted) {
    terminal.line(command.accepted_file + " is unchanged, because the command has failed");
  }
  if (const int code = command.shows_page ? serve_recording(answer->page, command.page) : 0; code != 0) return code;
  return answer->judgement().exit_code();
}

}  // namespace

const ReportFormats& what_if_report_formats() {
  return what_if_report_table();
}

int run_what_if(WhatIfCommand command) {
  auto reports = Reports::open(what_if_report_table(), command.reports, "kubeloop whatif");
  if (!reports) return reports.error();
  if (!reports_text_on_stdout(command)) reports->print_too(command.output);
  return reports->finish(simulate_change(command, *reports));
}

}  // namespace kubeloop::cli
