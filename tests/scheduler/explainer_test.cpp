// Tests what the scenarios in tests/simulation/explain cannot: large clusters, the limits of the log, and capacity.
#include "scheduler/explain/explainer.hpp"

#include "clusters/sim_loop.hpp"
#include "libs/base/task_group.hpp"
#include "tests/scheduler/cluster_builder.hpp"

namespace kubeloop::scheduler {
namespace {

struct ExplainedCluster {
  explicit ExplainedCluster(int nodes) {
    for (int i = 1; i <= nodes; ++i) {
      json changes;
      changes["metadata"]["labels"]["zone"] = i == 1 ? "a" : "b";
      cache.add_node(make_node("n" + std::to_string(i), changes));
    }
  }

  std::string capacity(const json& pod, const Question& question = {}) {
    std::string text;
    TaskGroup tasks(env);
    tasks.spawn("count", count(*make_pod("more", pod)->pod, question, text));
    loop.run_until(loop.now() + std::chrono::seconds(1));
    return text;
  }
  awaitable<void> count(api::Pod pod, Question question, std::string& text) {
    auto answer = co_await explainer.capacity(pod, question);
    text = answer ? *answer : answer.error().message();
  }

  simulator::SimLoop loop;
  NoFaults faults;
  Env env{loop.executor(), loop, Rng(1), Log(), faults};
  std::vector<Profile> profiles = {make_default_profile()};
  Cache cache;
  Nominator nominator;
  DecisionLog log;
  Explainer explainer{env, profiles, cache, nominator, log};
};

TEST_CASE("an explanation on a thousand different nodes fits on a screen, and its JSON has them all") {
  ExplainedCluster cluster(1000);
  for (int i = 1; i <= 1000; ++i) {
    cluster.cache.add_pod(
        make_pod(fmt::format("p{}", i), asking(fmt::format("{}m", 100 + i % 25 * 100), "", fmt::format("n{}", i))));
  }
  const auto large = make_pod("large", asking("4", ""))->pod;
  const auto pending = cluster.explainer.explain(*large, {.wants_changes = true}).value();
  CHECK_MESSAGE(pending.contains("1000 nodes: Insufficient cpu: requested 4, free 1.5 to 3.9\n"), pending);
  CHECK(pending.contains("cpu from 4 to 3.9  (fits on n25, n50, n75 and 37 more)"));
  CHECK(json::parse(*cluster.explainer.explain(*large, {.output = "json"}))["refused"][0]["nodes"].size() == 1000);
  const auto small = make_pod("small", asking("1", ""))->pod;
  const auto placed = cluster.explainer.explain(*small, {}).value();
  CHECK_MESSAGE(placed.contains("Evaluated 420 of 1000 nodes"), placed);
  CHECK(std::ranges::count(pending + placed, '\n') < 40);
  CHECK(cluster.explainer.explain(*small, {.node = "n999"})->contains("n999 was not evaluated"));
  CHECK(cluster.explainer.explain(*small, {.node = "moon"}).error().code() == 404);
}

TEST_CASE("the log drops its oldest decisions at either limit") {
  DecisionLog log;
  for (std::size_t i = 0; i <= kMaxKeptDecisions; ++i) log.add(std::to_string(i), {});
  CHECK(log.find("0") == nullptr);
  DecisionRecord large;
  const NodeInfo node("n");
  large.scores = PackedScores(ScoreTable{.nodes = std::vector(kMaxKeptNodes / 2 + 1, &node)});
  log.add("2", large);
  log.add("2", large);
  CHECK(log.find("1") != nullptr);
  log.add("3", large);
  CHECK(log.find("2") == nullptr);
  CHECK(log.find("3") != nullptr);
}

TEST_CASE("capacity counts the copies that fit, and says what stops the next") {
  ExplainedCluster cluster(3);
  cluster.cache.add_pod(make_pod("there", asking("2", "", "n1")));
  json pod = asking("1500m", "");
  CHECK(cluster.capacity(pod).starts_with(
      "5 more pods like this would fit.\n  2 on each of n2, n3\n  1 on n1\n\nWhy the next one does not fit:\n"
      "  3 nodes: Insufficient cpu: requested 1.5, free 0.5 to 1\n"));
  CHECK(cluster.capacity(pod, {.max_pods = 4}).starts_with("At least 4 more"));
  CHECK(cluster.capacity(json::object()).starts_with("329 more"));
  pod.merge_patch(json::parse(R"({"metadata": {"labels": {"app": "a"}}, "spec": {"topologySpreadConstraints": [
      {"maxSkew": 1, "topologyKey": "zone", "whenUnsatisfiable": "DoNotSchedule",
       "labelSelector": {"matchLabels": {"app": "a"}}}]}})"));
  CHECK(cluster.capacity(pod).starts_with("3 more"));
  CHECK(cluster.capacity(pod).contains("maxSkew 1 over zone: b has 2 pods, and a has 1"));
  CHECK(cluster.capacity(spec(R"({"schedulerName": "x"})")) == "the scheduler has no profile \"x\"");
  CHECK(cluster.cache.pod_count() == 1);
  CHECK(ExplainedCluster(0).capacity(pod).contains("no nodes available"));
}

TEST_CASE("packed scores unpack to the same table") {
  const std::array nodes{NodeInfo("node-10"), NodeInfo("node-1"), NodeInfo("other")};
  const ScoreTable table{.columns = {{"A", 1}, {"B", 2}},
                         .nodes = {&nodes[0], &nodes[1], &nodes[2]},
                         .raw_scores = {-5, -5, 1'000'000'000'000, 0, 0, 0},
                         .scores = {0, 0, 100, 100, 100, 7},
                         .totals = {200, 200, 114}};
  const PackedScores packed(table);
  CHECK(packed.node_names() == std::vector<std::string>{"node-10", "node-1", "other"});
  const ScoreTable again = packed.table();
  CHECK(again.raw_scores == table.raw_scores);
  CHECK(again.scores == table.scores);
  CHECK(again.totals == table.totals);
  CHECK(again.score(2, 1) == 7);
}

}  // namespace
}  // namespace kubeloop::scheduler
