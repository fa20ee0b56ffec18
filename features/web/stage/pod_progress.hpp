// What a pod is busy with, from its status and the Events about it. Its status alone says "ContainerCreating" for
// volumes, sandbox and pulls alike, and lags behind. Pure.
#pragma once
#include <nlohmann/json_fwd.hpp>
#include <string_view>

namespace kubeloop::simulator {

class PodProgress {
 public:
  void take_pod(const nlohmann::json& pod);
  void take_event(const nlohmann::json& event);

  // waiting (for a node), bound, preparing, pulling, init, blocked, started, ready, done, failed or terminating.
  std::string_view phase() const { return by_event_.empty() ? by_status_ : by_event_; }

 private:
  std::string_view by_status_ = "waiting";
  std::string_view by_event_;  // while an Event knows more
};

}  // namespace kubeloop::simulator
