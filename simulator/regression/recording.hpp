// Records where the scheduler puts the pods of a scenario and why, and compares two such recordings: the work behind
// `kubeloop sched record` and `kubeloop sched diff`. Pure, except for record_run() and what reads files.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::simulator {

struct Scenario;
struct Spectator;

// Stands in for a filter when the search had found enough nodes before it came to this one.
inline constexpr const char* kNotExamined = "percentageOfNodesToScore";

// What the scheduler thought of one node.
struct NodeRating {
  std::string filter, reason;                  // "" = the pod fits
  std::optional<std::int64_t> total;           // nothing: refused, or the only node that fits
  std::map<std::string, std::int64_t> scores;  // by plugin, from 0 to 100; zeros are left out
};

// The last decision about one pod.
struct PodDecision {
  // NAMESPACE/NAME. Random names differ between runs, so these pods are numbered: "shop/web-5974c5bb9c-#2". So is a
  // later pod with the same name.
  std::string pod;
  std::string node, message;      // one of them
  std::set<std::string> victims;  // of all its attempts
  std::map<std::string, std::int64_t> weights;
  std::map<std::string, NodeRating> nodes;  // of a large cluster only the best, and the choice of the other run
};

struct RecordedRun {
  std::string scenario;
  std::uint64_t seed = 0;
  std::string failure;            // why the scenario did not pass; "" = it did
  std::vector<PodDecision> pods;  // in the order of their first attempts
};
using SchedRecording = std::vector<RecordedRun>;

// --- record.cpp

// Runs the scenario in virtual time. For each pod it also rates the node that the pod has in `other`. Fails when the
// cluster does not start; a step that fails is only noted.
Result<RecordedRun> record_run(const Scenario& scenario, const SchedRecording& other,
                               const Spectator* spectator = nullptr);
// JSON with one line for each pod, so that a change is easy to review.
std::string recording_text(const SchedRecording& recording);
Result<SchedRecording> parse_recording(std::string_view text);
// The same for a file or a pipe; errors begin with the path.
Result<SchedRecording> load_recording(const std::string& path);
// Whether the file is meant to be a recording, by its content or else by its name.
bool is_recording_file(const std::string& path);

// --- compare.cpp

struct PodDifference {
  const PodDecision *a = nullptr, *b = nullptr;  // null: that run has no such pod
  std::string plugin;                            // that turned the decision; "" = none did
  std::string why;
  bool is_estimated = false;  // a recording has no rating of the other one's node

  const std::string& pod() const { return (a ? a : b)->pod; }
};

struct RunDifference {
  std::string scenario;
  std::string problem;  // with the run as a whole; "" = none
  std::size_t pods = 0;
  std::vector<PodDifference> changed;

  bool differs() const { return !problem.empty() || !changed.empty(); }
};

// One entry for each scenario. The result points into the recordings.
std::vector<RunDifference> compare_recordings(const SchedRecording& a, const SchedRecording& b);
// Null when the decision has no rating of that node.
const NodeRating* rating_of(const PodDecision& decision, const std::string& node);

// --- difference_formats.cpp

// Lists at most `limit` pods of each scenario.
std::string differences_text(const std::vector<RunDifference>& runs, std::size_t limit);
std::string differences_json(const std::vector<RunDifference>& runs);
std::string differences_junit(const std::vector<RunDifference>& runs);

}  // namespace kubeloop::simulator
