// A scheduler that is a program of its own, with its private API server: how it starts, and how to wait for it.
#pragma once
#include <functional>
#include <memory>

#include "clusters/launcher/program_process.hpp"
#include "clusters/spec/program_launch.hpp"
#include "features/scheduling/schedulers/mirror_server.hpp"

namespace kubeloop::simulator {

inline constexpr const char* kPlugPod = "default/kubeloop-holds-the-queue";

// On stderr, because a scenario may come from somebody else.
void announce_scheduler_program(const ComponentSetup& setup);

class RunningScheduler {
 protected:
  // `has_quit` ends any waiting; it may be null.
  RunningScheduler(ProgramLaunch launch, std::function<bool()> has_quit)
      : launch_(std::move(launch)), has_quit_(std::move(has_quit)) {}

  // Needs `server_`. Returns when the program has asked for pods.
  Result<void> start_process();
  // Shows it a pod that fits nowhere, and holds back the write of that pod's status. The loop of kube-scheduler waits
  // for it, while its informers go on. False if no such write comes.
  Result<bool> plug_queue(Duration longest);
  Result<bool> wait_until(const std::function<Result<bool>()>& is_done, Duration longest);
  bool wait_until_calm();
  std::unexpected<Status> failed(const std::string& how);

  ProgramLaunch launch_;
  std::function<bool()> has_quit_;
  std::unique_ptr<MirrorServer> server_;
  std::unique_ptr<ProgramProcess> process_;  // ends before the server
  int plugs_ = 0;
};

}  // namespace kubeloop::simulator
