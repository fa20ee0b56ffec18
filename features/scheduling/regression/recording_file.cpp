// Writes and reads the file of a recording. Declared in recording.hpp.
#include <fmt/format.h>

#include <algorithm>
#include <iterator>

#include "features/scheduling/regression/recording.hpp"
#include "libs/api/codec/format_mark.hpp"
#include "libs/api/codec/json_file.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

// Format 2 adds the release of Kubernetes, format 3 replays of jobs, and format 4 further runs and the configuration.
// A recording with neither keeps format 3, so that the earlier program of `--build` can read it.
constexpr int kRecordingFormat = 4, kFormatOfOneRun = 3;
constexpr std::array kDeciderNames = {"kubeloop", "framework", "program"};
constexpr std::size_t kMaxRecordingBytes = 1U << 30U;

// In the file, "stranded-gpus" leaves out the GPUs of groups. A run with groups has the whole number under this name.
constexpr const char* kStrandedOfFile = "stranded-gpus-with-groups";

// Appends `"name":`, after a comma unless it is the first member.
void begin_member(std::string& out, std::string_view name) {
  if (!out.ends_with('{')) out += ',';
  api::append_name(out, name);
}

void append_recorded_member(std::string& out, std::string_view name, const json& value) {
  begin_member(out, name);
  api::append_document(out, value);
}

void append_numbers(std::string& out, std::string_view name, const PluginNumbers& numbers) {
  begin_member(out, name);
  out += '{';
  for (const auto& [plugin, number] : numbers) append_recorded_member(out, plugin, number);
  out += '}';
}

// Without a document, because a recording may have 100,000 of these.
void append_decision(std::string& out, const PodDecision& decision) {
  out += '{';
  append_recorded_member(out, "pod", decision.pod);
  append_recorded_member(out, decision.node.empty() ? "message" : "node",
                         decision.node.empty() ? decision.message : decision.node);
  if (!decision.victims.empty()) append_recorded_member(out, "victims", decision.victims);
  if (!decision.devices.empty()) append_recorded_member(out, "devices", decision.devices);
  if (decision.attempts > 1) append_recorded_member(out, "attempts", decision.attempts);
  if (decision.waited >= 1s) append_recorded_member(out, "waited", decision.waited / 1s);
  if (!decision.peers.empty()) append_recorded_member(out, "peers", decision.peers);
  if (decision.ties != 0) append_recorded_member(out, "ties", decision.ties);
  if (!decision.nodes.empty()) out += R"(,"nodes":{)";
  for (const auto& [node, rating] : decision.nodes) {
    begin_member(out, node);
    out += '{';
    if (!rating.filter.empty()) {
      append_recorded_member(out, "filter", rating.filter);
      append_recorded_member(out, "reason", rating.reason);
    } else if (rating.total) {
      append_recorded_member(out, "total", *rating.total);
      append_numbers(out, "scores", rating.scores);
    }
    out += '}';
  }
  if (!decision.nodes.empty()) out += '}';
  if (!decision.weights.empty()) append_numbers(out, "weights", decision.weights);
  out += '}';
}

void append_outcome(std::string& out, const RunOutcome& outcome) {
  auto figures = outcome.figures;
  if (!outcome.batch && figures.contains("partial-groups"))
    figures[kStrandedOfFile] = figures.extract("stranded-gpus").mapped();
  out += ",\n\"outcome\":" + json(figures).dump() + ",\"load\":[";
  for (const auto& node : outcome.nodes) {
    out += &node == outcome.nodes.data() ? "\n" : ",\n";
    api::append_document(out, json::array({node.name, node.zone, node.pods, node.cpu, node.memory}));
  }
  out += "\n]";
  if (outcome.is_period) append_recorded_member(out, "period", true);
  if (!outcome.series.empty()) append_recorded_member(out, "series", outcome.series);
  if (outcome.batch) out += ",\"batch\":" + batch_history_text(*outcome.batch);
}

void append_further_runs(std::string& out, const RecordedRun& run) {
  if (run.further.empty()) return;
  out += ",\n\"furtherRuns\":[";
  for (const auto& outcome : run.further) {
    out += &outcome == run.further.data() ? "\n" : ",\n";
    out += outcome.batch ? batch_history_text(*outcome.batch) : json(outcome.figures).dump();
  }
  out += "\n]";
}

// False if a history is impossible.
bool read_further_runs(const json& entry, RecordedRun& run) {
  for (const json& one : api::member_of(entry, "furtherRuns")) {
    if (!entry.contains("batch")) {
      one.get_to(run.further.emplace_back().figures);
    } else if (auto history = read_batch_history(one)) {
      run.further.push_back(outcome_of_jobs(std::move(*history)));
    } else {
      return false;
    }
  }
  return true;
}

void append_method(std::string& out, const RecordedRun& run) {
  append_recorded_member(out, "scheduler", kDeciderNames.at(std::to_underlying(run.decided_by)));
  if (run.release) append_recorded_member(out, "kubernetesVersion", run.release->text());
  append_recorded_member(out, "direct", run.is_direct);
  append_recorded_member(out, "oneByOne", run.is_one_by_one);
  if (run.is_repeatable) append_recorded_member(out, "repeatable", *run.is_repeatable);
  append_recorded_member(out, "settings", run.settings);
  if (!run.reach.served.empty()) append_recorded_member(out, "reached", run.reach);
  if (!run.configuration.empty()) append_recorded_member(out, "configuration", json::parse(run.configuration));
  if (!run.queue) return;
  out += ",\"ownQueue\":[";
  for (const auto& step : run.queue->steps) {
    out += out.ends_with('[') ? "\n" : ",\n";
    api::append_document(out, json::array({step.second, step.verb, step.pod, step.node}));
  }
  out += "\n]";
  append_recorded_member(out, "ownQueueCut", run.queue->cut);
}

void read_method(const json& entry, RecordedRun& run) {
  for (std::size_t i = 0; i < kDeciderNames.size(); ++i) {
    if (entry.value("scheduler", "") == kDeciderNames.at(i)) run.decided_by = static_cast<DecidedBy>(i);
  }
  run.is_direct = entry.value("direct", false);
  run.is_one_by_one = entry.value("oneByOne", false);
  if (entry.contains("repeatable")) run.is_repeatable = entry["repeatable"].get<bool>();
  run.settings = entry.value("settings", run.settings);
  if (entry.contains("reached")) entry["reached"].get_to(run.reach);
  if (entry.contains("configuration")) run.configuration = entry["configuration"].dump();
  if (!entry.contains("ownQueue")) return;
  QueueTrace& trace = run.queue.emplace();
  trace.cut = entry.at("ownQueueCut");
  for (const json& step : entry["ownQueue"]) trace.steps.push_back({step.at(0), step.at(1), step.at(2), step.at(3)});
}

PluginNumbers read_numbers(const json& numbers) {
  PluginNumbers out;
  for (const auto& [plugin, number] : numbers.items()) out.emplace_back(plugin_name(plugin), number);
  return out;
}

PodDecision read_decision(const json& line) {
  PodDecision decision{line.at("pod"), line.value("node", ""), line.value("message", "")};
  decision.victims = line.value("victims", decision.victims);
  decision.devices = line.value("devices", decision.devices);
  decision.attempts = line.value("attempts", 1);
  decision.waited = std::chrono::seconds(line.value("waited", 0));
  decision.peers = line.value("peers", "");
  decision.ties = line.value("ties", 0U);
  decision.weights = read_numbers(api::member_of(line, "weights"));
  for (const auto& [node, entry] : api::member_of(line, "nodes").items()) {
    NodeRating& rating = decision.nodes[node] = {entry.value("filter", ""), entry.value("reason", "")};
    if (entry.contains("total")) rating.total = entry["total"].get<std::int64_t>();
    rating.scores = read_numbers(api::member_of(entry, "scores"));
  }
  return decision;
}

RecordedRun read_run(const json& entry) {
  RecordedRun run{entry.at("scenario"), entry.at("seed"), entry.value("failure", "")};
  for (const json& line : entry.at("pods")) run.pods.push_back(read_decision(line));
  run.untested = entry.value("notTested", run.untested);
  read_method(entry, run);
  if (!entry.contains("outcome")) return run;
  RunOutcome outcome;
  entry["outcome"].get_to(outcome.figures);
  if (const auto whole = outcome.figures.extract(kStrandedOfFile)) outcome.figures["stranded-gpus"] = whole.mapped();
  for (const json& node : entry.at("load")) {
    outcome.nodes.push_back({node.at(0), node.at(1), node.at(2), node.at(3), node.at(4)});
  }
  outcome.is_period = entry.value("period", false);
  outcome.series = entry.value("series", outcome.series);
  run.outcome = std::move(outcome);
  return run;
}

}  // namespace

std::string recording_text(const SchedRecording& recording) {
  const bool is_plain = std::ranges::all_of(
      recording, [](const RecordedRun& run) { return run.further.empty() && run.configuration.empty(); });
  std::string text = fmt::format(R"({{"kind":"SchedulingRecording","format":{},"runs":[)",
                                 is_plain ? kFormatOfOneRun : kRecordingFormat);
  for (const auto& run : recording) {
    text += &run == recording.data() ? "\n{" : ",\n{";
    append_recorded_member(text, "scenario", run.scenario);
    append_recorded_member(text, "seed", run.seed);
    if (!run.failure.empty()) append_recorded_member(text, "failure", run.failure);
    text += R"(,"pods":[)";
    for (const auto& decision : run.pods) {
      text += &decision == run.pods.data() ? "\n" : ",\n";
      append_decision(text, decision);
    }
    text += "\n]";
    if (run.outcome) append_outcome(text, *run.outcome);
    if (!run.untested.empty()) append_recorded_member(text, "notTested", run.untested);
    append_method(text, run);
    append_further_runs(text, run);
    text += '}';
  }
  text += "\n]}\n";
  return text;
}

Result<SchedRecording> parse_recording(std::string_view text) {
  const std::string refusal = "not a recording of `kubeloop sched record`, or a damaged one";
  const auto parsed = api::parse_json_file(text);
  if (!parsed) return failure(400, "BadRequest", refusal + ": " + parsed.error().message());
  SchedRecording recording;
  try {
    const json& file = *parsed;
    const auto known = api::check_format_mark(file, "the recording", kRecordingFormat);
    if (!known) return failure(known.error());
    for (const json& run : file.at("runs")) {
      recording.push_back(read_run(run));
      if (!read_further_runs(run, recording.back())) return failure(400, "BadRequest", refusal);
      if (run.contains("batch")) {
        auto history = read_batch_history(run["batch"]);
        if (!history) return failure(400, "BadRequest", refusal);
        recording.back().outcome = outcome_of_jobs(std::move(*history));
      } else if (!run.contains("scheduler")) {
        return failure(400, "BadRequest",
                       "the recording does not say who has decided, or in what order, so it cannot be compared; "
                       "record again with `kubeloop sched record`");
      }
      if (!run.contains("kubernetesVersion")) continue;
      const auto release = parse_release(run["kubernetesVersion"].get<std::string>());
      if (!release) return failure(release.error());
      recording.back().release = *release;
    }
  } catch (const json::exception&) {
    return failure(400, "BadRequest", refusal);
  }
  return recording;
}

Result<SchedRecording> load_recording(const std::string& path) {
  const auto text = read_user_file(path, {.max_bytes = kMaxRecordingBytes});
  if (!text) return failure(text.error());
  if (auto valid = check_utf8(*text, path); !valid) return failure(valid.error());
  auto recording = parse_recording(*text);
  if (!recording) recording.error().message().insert(0, path + ": ");
  return recording;
}

bool is_recording_file(const std::string& path) {
  const std::string text = read_user_file(path, {.max_bytes = kMaxRecordingBytes}).value_or("");
  if (text.contains("\"SchedulingRecording\"")) return true;
  return to_lower(path).ends_with(".json") && !text.contains("\"Scenario\"");
}

}  // namespace kubeloop::simulator
