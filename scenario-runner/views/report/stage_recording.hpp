// What a run keeps for its HTML page, as plain data.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::simulator {

inline constexpr const char* kShownLogLines = "tailLines=40&limitBytes=4000";  // as the query of a request

struct RecordedLog {
  std::string namespace_, pod, container;
  std::string text;  // at the end of the run; filled in by the caller
};

struct PodStretch {
  WallTime from{};
  std::string phase;  // see pod_progress.hpp
};

struct StageRecording {
  std::string steps = "[]";  // JSON
  std::string store;
  std::vector<std::string> daemons;  // the API servers and etcd members, by name
  std::string cut;                   // what is left out to keep the page small; "" if nothing is
  std::map<std::string, std::vector<PodStretch>> stretches;  // by the uid of the pod
  std::vector<RecordedLog> logs;
};

}  // namespace kubeloop::simulator
