// Tests how the watch events of several kinds are merged in revision order: how long an event is held back, and when
// the order is no longer certain.
#include <doctest/doctest.h>

#include "scenario-runner/checks/revision_merge.hpp"
#include "tests/scenario-runner/samples.hpp"

namespace kubeloop::simulator {
namespace {

using namespace std::chrono_literals;

MergedEvent event(const std::string& plural, std::uint64_t revision, Duration arrived = 0s, bool is_snapshot = false) {
  MergedEvent made;
  made.plural = plural;
  made.revision = revision;
  made.is_snapshot = is_snapshot;
  made.objects.emplace_back(nlohmann::json::object());
  made.arrived = instant_at(arrived);
  return made;
}

// Releases every event that is due at that time. Returns them as text: "pods 3, events 4".
std::string drain(RevisionMerge& merge, Duration now) {
  std::string out;
  while (auto next = merge.pop(instant_at(now))) {
    out += (out.empty() ? "" : ", ") + next->plural + " " + std::to_string(next->revision);
  }
  return out;
}

RevisionMerge two_kinds() {
  RevisionMerge merge;
  for (const char* plural : {"events", "pods"}) {
    merge.follow(plural);
    merge.set_connected(plural, true);
  }
  return merge;
}

TEST_CASE("an event is held until the flow log has its commit and all earlier events have arrived") {
  auto merge = two_kinds();
  merge.push(event("pods", 5));
  CHECK(drain(merge, 100ms) == "");  // the flow log has not reported 5 yet
  merge.commit("leases", 3);
  merge.commit("events", 4);
  merge.commit("pods", 5);
  CHECK(drain(merge, 100ms) == "");  // events 4 has not arrived yet
  CHECK_FALSE(merge.has_passed(5));
  merge.push(event("events", 4));
  CHECK(drain(merge, 100ms) == "events 4, pods 5");
  CHECK(merge.has_passed(5));
  CHECK_FALSE(merge.has_passed(6));
  CHECK(merge.is_order_certain());
}

TEST_CASE("a stream that is many revisions late holds back the other streams") {
  auto merge = two_kinds();
  for (std::uint64_t revision = 1; revision <= 6; ++revision) {
    merge.commit(revision % 2 == 0 ? "pods" : "events", revision);
    if (revision % 2 == 0) merge.push(event("pods", revision));
  }
  CHECK(drain(merge, 1s) == "");
  merge.push(event("events", 1));
  CHECK(drain(merge, 1s) == "events 1, pods 2");
  merge.push(event("events", 3));
  merge.push(event("events", 5));
  CHECK(drain(merge, 1s) == "events 3, pods 4, events 5, pods 6");
}

TEST_CASE("the first list of a kind covers all its commits up to the list's revision") {
  auto merge = two_kinds();
  merge.follow("nodes");
  merge.commit("nodes", 2);
  merge.commit("pods", 3);
  merge.push(event("pods", 3));
  CHECK(drain(merge, 1s) == "");  // nodes 2 comes with the list
  merge.commit("pods", 4);
  merge.push(event("pods", 4));
  merge.commit("events", 5);
  merge.push(event("nodes", 3, 0s, true));
  CHECK(drain(merge, 1s) == "pods 3, nodes 3, pods 4");
}

TEST_CASE("while the flow log has a gap, events are held for a fixed time after their arrival") {
  auto merge = two_kinds();
  merge.commit("pods", 1);
  merge.push(event("pods", 1));
  CHECK(drain(merge, 0s) == "pods 1");
  merge.note_log_gap();
  merge.push(event("pods", 3, 10s));
  CHECK(drain(merge, 10s) == "");
  REQUIRE(merge.wake_at().has_value());
  CHECK(*merge.wake_at() == instant_at(10s + RevisionMerge::kSettle));
  merge.push(event("events", 2, 10s));
  CHECK(drain(merge, 10s + RevisionMerge::kSettle) == "events 2, pods 3");
  merge.commit("pods", 5);  // the new log begins: 4 may have been lost
  merge.push(event("events", 4, 20s));
  CHECK(drain(merge, 20s) == "");
  merge.push(event("pods", 5, 20s));
  CHECK(drain(merge, 20s + RevisionMerge::kSettle) == "events 4, pods 5");
  CHECK(merge.is_order_certain());
}

TEST_CASE("an event that never arrives is skipped, and the order is then reported as uncertain") {
  auto merge = two_kinds();
  merge.commit("events", 1);
  merge.commit("pods", 2);
  merge.push(event("pods", 2));
  CHECK(drain(merge, RevisionMerge::kGiveUp - 1ms) == "");
  CHECK(drain(merge, RevisionMerge::kGiveUp) == "pods 2");
  CHECK_FALSE(merge.is_order_certain());
}

}  // namespace
}  // namespace kubeloop::simulator
