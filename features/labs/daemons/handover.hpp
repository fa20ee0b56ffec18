// Gives a lab its past. The setup runs in virtual time and ends at the present; its objects become the database of a
// real API server, and a real kubelet-sim resumes its containers.
#pragma once
#include <set>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "clusters/spec/cluster_view.hpp"
#include "features/labs/lab.hpp"
#include "scenario-runner/views/report/run_report.hpp"

namespace kubeloop::lab {

// Until its kubelet says where it answers, the API server is sent to a port on which nobody listens.
inline constexpr const char* kNoKubelet = "127.0.0.1:1";

// How long a lab keeps its Events. They are its clues, and checks count them, also after a weekend.
inline constexpr Duration kLabEventTime = std::chrono::days(30);

// A cluster at the end of a setup.
struct Situation {
  std::vector<apiserver::Change> objects;  // with the revisions 1, 2, ...
  std::string containers;                  // a snapshot for kubelet-sim's --resume
  // Nodes, behaviours and flags. Dead components are off, and `nodes` counts those that are Ready.
  simulator::UpOptions cluster;
  int silent_nodes = 0;
};

// Runs the setup so that it ends at `now`. The same seed gives the same situation, apart from the dates. An error names
// the line of setup.yaml.
Result<Situation> run_setup(const Lab& lab, std::uint64_t seed, WallTime now);

// A run of play.yaml.
struct Play {
  std::string summary;  // the steps that have names, each with the time at which it ended
  simulator::RunReport report;
};
Result<Play> run_play(const Lab& lab, std::uint64_t seed);

// The setup once more, with all that a page needs to show how the cluster came to be as the learner has found it.
Result<simulator::RunReport> replay_setup(const Lab& lab, std::uint64_t seed);

// The objects as text, which the checks later compare with the cluster.
std::string start_text(const Situation& situation);
// 500 when the text is damaged, 400 when it has a newer format.
Result<simulator::ClusterView> parse_start(const std::string& text);

}  // namespace kubeloop::lab
