// Notes the scheduler's decisions during a run, and writes and reads the file of a recording. Declared in
// recording.hpp.
#include <fmt/format.h>

#include <algorithm>

#include "libs/api/codec/format_mark.hpp"
#include "libs/api/codec/json_file.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scheduler/schedule_pod.hpp"
#include "simulator/regression/recording.hpp"
#include "simulator/run/run_scenario.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr int kRecordingFormat = 1;
constexpr std::size_t kMaxRecordingBytes = 1u << 30;
constexpr std::size_t kMaxFullyRated = 20;  // nodes; in a larger cluster only the winner and the runner-up are rated

void rate_nodes(PodDecision& decision, const scheduler::Verdict& verdict, const std::string& rival) {
  const auto& table = verdict.scores;
  auto is_wanted = [&](const std::string& node) {
    return verdict.node_count <= kMaxFullyRated || node == verdict.node || node == rival;
  };
  auto rate = [&](std::size_t row) {
    NodeRating& rating = decision.nodes[table.nodes[row]->name];
    rating.total = table.totals[row];
    for (std::size_t column = 0; column < table.columns.size(); ++column) {
      const std::string plugin(table.columns[column].plugin);
      decision.weights[plugin] = table.columns[column].weight;
      if (const auto score = table.score(row, column)) rating.scores[plugin] = score;
    }
  };
  std::optional<std::size_t> second;
  for (std::size_t row = 0; row < table.nodes.size(); ++row) {
    if (is_wanted(table.nodes[row]->name)) rate(row);
    if (table.nodes[row]->name != verdict.node && (!second || table.totals[row] > table.totals[*second])) second = row;
  }
  if (second) rate(*second);
  for (const auto& [node, status] : verdict.diagnosis.nodes) {
    if (!is_wanted(node->name)) continue;
    decision.nodes[node->name] = {std::string(status.plugin.empty() ? "an extender" : status.plugin), status.message()};
  }
  if (!verdict.node.empty()) decision.nodes[verdict.node];
  if (rival.empty() || decision.nodes.contains(rival)) return;
  if (const auto& absent = verdict.diagnosis.absent_nodes; !absent.reasons.empty()) {
    decision.nodes[rival] = {std::string(absent.plugin.empty() ? "PreFilter" : absent.plugin), absent.message()};
  } else if (verdict.feasible_count > 1 &&
             verdict.feasible_count + verdict.diagnosis.nodes.size() < verdict.node_count) {
    decision.nodes[rival] = {kNotExamined, "the search had found enough nodes before"};
  }
}

class DecisionRecorder {
 public:
  DecisionRecorder(RecordedRun& run, const SchedRecording& other) : pods_(run.pods) {
    const auto same = std::ranges::find(other, run.scenario, &RecordedRun::scenario);
    if (same == other.end()) return;
    for (const auto& decision : same->pods) rivals_[decision.pod] = decision.node;
  }

  void operator()(const scheduler::PodInfo& pod, const scheduler::Verdict& verdict) {
    const auto& metadata = pod.pod->metadata;
    const auto [position, is_new] = positions_.emplace(metadata.uid, pods_.size());
    if (is_new) pods_.push_back({stable_name(metadata)});
    PodDecision& decision = pods_[position->second];
    decision = {decision.pod, verdict.node, verdict.message, decision.victims};
    rate_nodes(decision, verdict, rivals_[decision.pod]);
    const auto* preemption = verdict.preemption.chosen();
    if (!preemption) return;
    for (const auto& victim : preemption->victims) {
      const auto known = positions_.find(victim->pod->metadata.uid);
      decision.victims.insert(known == positions_.end() ? victim->key : pods_[known->second].pod);
    }
  }

 private:
  std::string stable_name(const api::ObjectMeta& metadata) {
    // The pods of a StatefulSet have a generateName too, but a short ordinal after it.
    const bool is_random = !metadata.generateName.empty() && !metadata.labels.contains("apps.kubernetes.io/pod-index");
    const std::string name = metadata.namespace_ + "/" + (is_random ? metadata.generateName : metadata.name);
    const int number = ++uses_[name];
    return is_random || number > 1 ? fmt::format("{}#{}", name, number) : name;
  }

  std::vector<PodDecision>& pods_;
  std::map<std::string, std::size_t> positions_;  // in pods_, by uid
  std::map<std::string, int> uses_;               // of each name
  std::map<std::string, std::string> rivals_;     // the node of each pod in the other run
};

std::string decision_line(const PodDecision& decision) {
  nlohmann::ordered_json line = {{"pod", decision.pod}};
  decision.node.empty() ? line["message"] = decision.message : line["node"] = decision.node;
  if (!decision.victims.empty()) line["victims"] = decision.victims;
  for (const auto& [node, rating] : decision.nodes) {
    auto& entry = line["nodes"][node] = nlohmann::ordered_json::object();
    if (rating.total) entry = {{"total", *rating.total}, {"scores", rating.scores}};
    if (!rating.filter.empty()) entry = {{"filter", rating.filter}, {"reason", rating.reason}};
  }
  if (!decision.weights.empty()) line["weights"] = decision.weights;
  return line.dump();
}

PodDecision read_decision(const json& line) {
  PodDecision decision{line.at("pod"), line.value("node", ""), line.value("message", "")};
  decision.victims = line.value("victims", decision.victims);
  decision.weights = line.value("weights", decision.weights);
  if (!line.contains("nodes")) return decision;
  for (const auto& [node, entry] : line["nodes"].items()) {
    NodeRating& rating = decision.nodes[node] = {entry.value("filter", ""), entry.value("reason", "")};
    if (entry.contains("total")) rating.total = entry["total"].get<std::int64_t>();
    rating.scores = entry.value("scores", rating.scores);
  }
  return decision;
}

}  // namespace

Result<RecordedRun> record_run(const Scenario& scenario, const SchedRecording& other, const Spectator* spectator) {
  RecordedRun run{scenario.name, scenario.seed};
  DecisionRecorder recorder(run, other);
  VirtualRunOptions options;
  options.seed = scenario.seed;
  options.shuffle_seed = scenario.shuffle_seed;
  options.has_checkers = false;
  options.detail = Detail::kSteps;
  options.on_decision = std::ref(recorder);
  if (spectator) options.spectator = *spectator;
  const RunReport report = run_in_virtual_time(scenario, options);
  if (report.verdict == Verdict::kPassed) return run;
  if (report.steps.empty()) return failure(400, "BadRequest", scenario.name + ": " + report.message);
  run.failure = report.message;
  return run;
}

std::string recording_text(const SchedRecording& recording) {
  std::string text = fmt::format(R"({{"kind":"SchedulingRecording","format":{},"runs":[)", kRecordingFormat);
  for (const auto& run : recording) {
    text += &run == recording.data() ? "\n" : ",\n";
    text += fmt::format(R"({{"scenario":{},"seed":{},)", json(run.scenario).dump(), run.seed);
    if (!run.failure.empty()) {
      text += R"("failure":)" + json(run.failure).dump(-1, ' ', false, json::error_handler_t::replace) + ",";
    }
    text += R"("pods":[)";
    for (const auto& decision : run.pods)
      text += (&decision == run.pods.data() ? "\n" : ",\n") + decision_line(decision);
    text += "\n]}";
  }
  return text + "\n]}\n";
}

Result<SchedRecording> parse_recording(std::string_view text) {
  const std::string refusal = "not a recording of `kubeloop sched record`, or a damaged one";
  const auto parsed = api::parse_json_file(text);
  if (!parsed) return failure(400, "BadRequest", refusal + ": " + parsed.error().message);
  SchedRecording recording;
  try {
    const json& file = *parsed;
    const auto known = api::check_format_mark(file, "the recording", kRecordingFormat);
    if (!known) return failure(known.error());
    for (const json& run : file.at("runs")) {
      recording.push_back({run.at("scenario"), run.at("seed"), run.value("failure", "")});
      for (const json& line : run.at("pods")) recording.back().pods.push_back(read_decision(line));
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
  if (!recording) recording.error().message.insert(0, path + ": ");
  return recording;
}

bool is_recording_file(const std::string& path) {
  const std::string text = read_user_file(path, {.max_bytes = kMaxRecordingBytes}).value_or("");
  if (text.contains("\"SchedulingRecording\"")) return true;
  return to_lower(path).ends_with(".json") && !text.contains("\"Scenario\"");
}

}  // namespace kubeloop::simulator
