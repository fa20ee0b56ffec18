// Reads the log of a scheduler that is built on Kubernetes' framework: the scores that it gives at verbosity 10, and
// what to show of it after a failure. Pure.
#pragma once
#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace kubeloop::simulator {

struct LoggedNode {
  std::int64_t total = 0;
  std::map<std::string, std::int64_t> points;  // by plugin, with its weight
};
using LoggedScores = std::map<std::string, LoggedNode>;  // by node

// Whether the log shows that the program would log its scores. It has none when only one node fits.
bool tells_scores(std::string_view log);
bool is_score_line(std::string_view line);
// `pod` is "namespace/name".
LoggedScores read_logged_scores(std::string_view log, const std::string& pod);

// The pods that it has taken from its queue, in order, as "namespace/name".
std::vector<std::string> read_tried_pods(std::string_view log);
// The last lines as one, or from the line of a panic on.
std::string end_of_log(std::string_view log);

}  // namespace kubeloop::simulator
