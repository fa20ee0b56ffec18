// Compares schedule_pod with the recorded decisions of the real kube-scheduler, field by field. The README in
// tests/golden/scheduler explains the files. KUBELOOP_DECISIONS names another folder with such files, packed or not.
#include <zlib.h>

#include <filesystem>
#include <sstream>

#include "libs/api/codec/json.hpp"
#include "scheduler/run_plugins.hpp"
#include "tests/scheduler/cluster_builder.hpp"
#include "tests/support/command.hpp"

using namespace kubeloop;
using namespace kubeloop::scheduler;

namespace {

std::string read_unpacked(const std::filesystem::path& path) {
  gzFile file = gzopen(path.c_str(), "rb");
  REQUIRE(file != nullptr);
  std::string text;
  char buffer[1 << 16];
  for (int size = 0; (size = gzread(file, buffer, sizeof buffer)) > 0;) text.append(buffer, size);
  CHECK(gzclose(file) == Z_OK);
  return text;
}

// Adds what the recordings leave out.
json& completed(json& object) {
  auto& meta = object["metadata"];
  meta.emplace("namespace", "default");
  meta.emplace("uid", meta.value("namespace", "") + "/" + meta.value("name", ""));
  return object;
}

Profile recorded_profile(json config) {
  json profile = config["profiles"][0];
  profile.emplace("percentageOfNodesToScore", config.value("percentageOfNodesToScore", 0));
  for (auto& entry : profile["pluginConfig"]) profile["args"][entry.value("name", "")] = entry["args"];
  return make_profile(api::view_of<ProfileSpec>(profile)).value();
}

json recorded_form(const PluginStatus& status) {
  const bool is_resolvable = status.code == PluginStatus::Code::kUnschedulable;
  return {{"plugin", status.plugin},
          {"code", is_resolvable ? "Unschedulable" : "UnschedulableAndUnresolvable"},
          {"reasons", std::vector(status.reasons.begin(), status.reasons.end())}};
}

json by_node_and_plugin(json groups) {
  json rejections;
  for (auto& group : groups) {
    const std::vector<std::string> nodes = group["nodes"];
    group.erase("nodes");
    for (const auto& node : nodes) rejections[node][group.value("plugin", "")] = group;
  }
  return rejections;
}

void compare_filters(const Profile& profile, const Snapshot& snapshot, const PodInfo& pod, const Verdict& verdict,
                     json& expected) {
  CycleState state;
  FilterRun filters(profile, snapshot, pod, state);
  const auto status = filters.pre_filter();
  CHECK((status.is_rejected() ? recorded_form(status) : json()) == expected["preFilter"]["rejected"]);
  json first, all;
  for (const auto& [node, rejection] : verdict.diagnosis.nodes) {
    first[node->name][std::string(rejection.plugin)] = recorded_form(rejection);
    for (const auto& each : filters.all_rejections(*node))
      all[node->name][std::string(each.plugin)] = recorded_form(each);
  }
  const json rejected = by_node_and_plugin(expected["rejected"]);
  CHECK(first == rejected);
  if (all.empty()) return;  // only nominated pods are in the way; the recordings leave out an empty list
  CHECK(all == (expected.contains("allRejections") ? by_node_and_plugin(expected["allRejections"]) : rejected));
}

void compare_choice(const Verdict& verdict, json& expected) {
  const ScoreTable& table = verdict.scores;
  json feasible, scores;
  for (const auto* node : table.nodes) feasible.push_back(node->name);
  for (std::size_t column = 0; column < table.columns.size(); ++column) {
    json& entry = scores[column] = {{"plugin", table.columns[column].plugin}, {"weight", table.columns[column].weight}};
    for (std::size_t row = 0; row < table.nodes.size(); ++row) {
      entry["raw"].push_back(table.raw_score(row, column));
      entry["normalized"].push_back(table.score(row, column));
    }
  }
  CHECK((feasible.empty() ? json::array({verdict.node}) : feasible) == expected["feasible"]);
  CHECK(scores == expected["scores"]);
  CHECK(json(table.totals) == expected.value("total", json::array()));
  std::set<std::string> best;
  for (const auto& name : verdict.tied()) best.insert(name);
  best.insert(verdict.node);
  CHECK(best == expected.value("best", std::set<std::string>()));
  if (expected.contains("selected")) CHECK(expected["selected"] == verdict.node);
}

void compare_preemption(const Preemption& preemption, json& expected) {
  json found, recorded;
  for (const auto& candidate : preemption.candidates) {
    json& entry = found[candidate.node->name] = {{"node", candidate.node->name}};
    for (const auto& victim : candidate.victims) entry["victims"].push_back(victim->key);
    if (candidate.budget_violations > 0) entry["pdbViolations"] = candidate.budget_violations;
  }
  for (const auto& candidate : expected["candidates"]) recorded[candidate.value("node", "")] = candidate;
  CHECK(found == recorded);
  if (const auto* chosen = preemption.chosen()) {
    CHECK(expected.value("nominated", std::set<std::string>()).contains(chosen->node->name));
  }
}

struct RecordedCluster {
  Cache cache;
  Nominator nominator;

  explicit RecordedCluster(json& cluster) {
    for (const auto& [plural, objects] : cluster.items()) {
      for (auto& object : objects) {
        cache.add_object(plural, completed(object));
        if (plural != "pods" || object["spec"].contains("nodeName")) continue;
        const auto waiting = make_pod_info(to_view<api::Pod>(object));
        nominator.set(waiting, waiting->pod->status.nominatedNodeName);
      }
    }
  }
};

void compare_decision(json& recording, RecordedCluster& cluster) {
  static const Profile kAllNodes = recorded_profile({{"percentageOfNodesToScore", 100}});
  const Profile profile = recording.contains("config") ? recorded_profile(recording["config"]) : kAllNodes;
  const PodInfo pod(to_view<api::Pod>(completed(recording["pod"])));
  const Snapshot& snapshot = cluster.cache.snapshot(&cluster.nominator);
  Rng rng(1);
  const Verdict verdict = schedule_pod(profile, snapshot, pod, rng, 0);

  json& expected = recording["expected"];
  const std::string results[] = {"scheduled", "unschedulable", "error"};
  CHECK(results[static_cast<int>(verdict.outcome)] == expected.value("result", ""));
  CHECK(verdict.message == expected.value("message", ""));
  CHECK(verdict.is_nomination_cleared == expected.value("clearsNominatedNode", false));
  if (expected.contains("nextStart")) CHECK(expected["nextStart"] == verdict.next_start);
  compare_filters(profile, snapshot, pod, verdict, expected);
  if (verdict.outcome == Verdict::Outcome::kScheduled) compare_choice(verdict, expected);
  compare_preemption(verdict.preemption, expected["preemption"]);
}

}  // namespace

TEST_CASE("schedule_pod makes the recorded decisions of kube-scheduler") {
  const char* other_folder = std::getenv("KUBELOOP_DECISIONS");
  const std::string folder = other_folder ? other_folder : source_folder() + "/tests/golden/scheduler";
  int count = 0;
  for (const auto& entry : std::filesystem::directory_iterator(folder)) {
    const std::string file = entry.path().filename();
    if (!file.contains(".jsonl")) continue;
    std::map<std::string, std::shared_ptr<RecordedCluster>> clusters;
    std::istringstream lines(read_unpacked(entry.path()));
    for (std::string line; std::getline(lines, line);) {
      json recording = api::parse_json(line).value();
      json& given = recording["cluster"];
      const auto cluster = given.is_string() ? clusters.at(given) : std::make_shared<RecordedCluster>(given);
      if (recording.contains("define")) {
        clusters[recording["define"]] = cluster;
        continue;
      }
      INFO(file, ": ", recording.value("name", ""));
      compare_decision(recording, *cluster);
      ++count;
    }
  }
  CHECK(count >= (other_folder ? 1 : 4044));
}
