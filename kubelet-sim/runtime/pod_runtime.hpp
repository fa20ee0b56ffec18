// What the simulated container runtime knows about one pod: its sandbox, its containers and the last image pull. Plain
// data. Anything that takes time stores the instant at which it is done, and readers compare it with the current time.
#pragma once
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "kubelet-sim/shell/timeline.hpp"
#include "libs/api/views/pod.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::kubelet_sim {

// What the node knows a pod by: its uid. The mirror of a static pod stands for a manifest instead, whose containers
// live on when somebody deletes the mirror.
inline std::string identity_of(const api::Pod& pod) {
  auto mirror = pod.metadata.annotations.find("kubernetes.io/config.mirror");
  return mirror == pod.metadata.annotations.end() ? pod.metadata.uid : mirror->second;
}
inline bool is_mirror(const api::Pod& pod) {
  return pod.metadata.annotations.contains("kubernetes.io/config.mirror");
}

// What a container got from other objects when it started (lifecycle/inputs.hpp).
struct ContainerInputs {
  api::Container container;                  // its spec, in which all variables have their values
  std::map<std::string, std::string> files;  // of volumes, by path
};

struct ContainerRecord {
  std::string id;          // "containerd://<64 hex>"
  std::string image;       // normalized: "docker.io/library/nginx:latest"
  std::string spec_image;  // as in the spec when the container was created
  std::string image_id;    // repository digest
  int attempt = 0;         // 0 for the first start; equals restartCount
  Instant started_at{};
  WallTime started_wall{};
  Instant exits_at = Instant::max();  // known in advance; max: runs until stopped
  int exit_code = 0;
  std::string reason;                   // why it ended: Completed, Error, OOMKilled, StartError
  std::string message;                  // what it wrote to its termination log, or why it could not be started
  std::string log_message;              // used instead when it fails: the end of its log, if the container wants that
  api::ResourceRequirements resources;  // what it runs with
  std::string waits_for;                // its script waits until this host answers; "" = for none
  std::optional<Duration> hosts_answer_from;      // when it did, since the container started
  std::shared_ptr<const ContainerInputs> inputs;  // may be null
  std::vector<FileChange> changes;                // of its files by `kubectl exec`, since it started
  std::deque<PrintedLines> log;                   // what it has printed about requests
  bool is_stopping = false;

  bool has_started(Instant now) const { return started_at <= now; }
  bool has_exited(Instant now) const { return exits_at <= now; }
  bool is_running(Instant now) const { return has_started(now) && !has_exited(now); }
  WallTime finished_wall() const { return started_wall + (exits_at - started_at); }
};

// Where the container's command runs: with what it got when it started. All arguments must outlive the result.
Surroundings surroundings_of(const api::Pod& pod, const api::Container& container, const ContainerRecord& record);

struct Sandbox {
  std::string id;
  std::string ip;
  Instant ready_at{};
  Instant gone_at = Instant::max();

  bool is_ready(Instant now) const { return ready_at <= now && now < gone_at; }
};

struct PullRecord {
  std::string image;  // as in the spec
  Instant done_at{};
  Duration took{};          // without waiting for other pulls
  Duration with_waiting{};  // including that wait
  std::int64_t size_bytes = 0;
  std::string error;  // "" = it succeeded
};

struct PodRuntime {
  std::string node, namespace_, name;
  std::string uid;  // identity_of(pod)
  std::optional<Sandbox> sandbox;
  std::optional<PullRecord> pull;
  std::string sandbox_error;              // of the last try to create a sandbox; "" = it succeeded
  int sandboxes_made = 0;                 // tries, including failed ones
  std::map<std::string, int> pulls_made;  // by image, normalized
  // By container name: how often it was tried to create it, and the error of the last try ("" = it succeeded).
  std::map<std::string, int> creations;
  std::map<std::string, std::string> create_errors;
  std::map<std::string, std::vector<ContainerRecord>> containers;  // by name; at most two each, the latest last

  // The latest container of that name, or null.
  const ContainerRecord* latest(const std::string& container) const;
  // The one before it, or null.
  const ContainerRecord* previous(const std::string& container) const;
  bool has_running(Instant now) const;
};

// The operations that a pod worker requests from the runtime.
struct CreateSandbox {
  bool is_host_network = false;
};
struct PullImage {
  std::string container;
};
struct StartContainer {
  std::string container;
  int attempt = 0;
  std::shared_ptr<const ContainerInputs> inputs;
  api::ResourceRequirements resources;
};
// The host that the container waits for answers from now on.
struct AnswerHost {
  std::string container;
};
struct ResizeContainer {
  std::string container;
  api::ResourceRequirements resources;
};
struct StopContainer {
  std::string container;
  Duration grace{};
};
struct RemoveSandbox {};
using RuntimeOp =
    std::variant<CreateSandbox, PullImage, StartContainer, AnswerHost, ResizeContainer, StopContainer, RemoveSandbox>;

}  // namespace kubeloop::kubelet_sim
