// A pod as the scheduler uses it: the API object plus values computed from it once, such as its total resource
// requests. Immutable; shared by queue, cache and snapshot.
#pragma once
#include <compare>
#include <memory>
#include <string>
#include <vector>

#include "libs/api/views/pod.hpp"
#include "scheduler/framework/disks.hpp"
#include "scheduler/framework/resource_amounts.hpp"

namespace kubeloop::scheduler {

// Assumed for containers without a request when nodes are scored, so that such pods are spread too.
inline constexpr std::int64_t kDefaultMilliCpu = 100;
inline constexpr std::int64_t kDefaultMemory = 200ll * 1024 * 1024;

// The pod's resource requests, summed over its containers as in Kubernetes. Source: resource.PodRequests in
// component-helpers.
struct PodRequests {
  // Used by filters: the larger of the sum over containers and sidecars and the peak of any init container plus the
  // sidecars started before it; overridden per resource by spec.resources.requests; plus overhead.
  ResourceAmounts real;
  // The same with defaults for missing cpu and memory requests; summed up on each node for scoring.
  ResourceAmounts non_zero;
  // With defaults but without pod-level requests, which the score of NodeResourcesFit ignores for the incoming pod
  // (1.34 to 1.36).
  ResourceAmounts fit_score;
};

// In-place resize: the actually allocated resources count until a new request has been granted.
api::Amounts container_requests(const api::Pod& pod, const api::Container& container);
// The same for the requests of the pod as a whole (spec.resources).
api::Amounts held_pod_level_requests(const api::Pod& pod);

// Computes the requests. For a bound pod, the resources reported in its status (in-place resize) are included.
PodRequests compute_pod_requests(const api::Pod& pod);

struct HostPort {
  std::string protocol;  // never empty
  std::string ip;        // never empty; 0.0.0.0 = every address
  std::int64_t port = 0;
  auto operator<=>(const HostPort&) const = default;
};

// A term of a pod's affinity or anti-affinity to other pods.
struct AffinityTerm {
  enum class Kind { kAffinity, kAntiAffinity, kPreference };  // the first two are required
  Kind kind;
  std::int64_t weight;               // of a preference; negative for anti-affinity
  const api::PodAffinityTerm* term;  // points into the pod
};

struct PodClaim {
  std::string name, key;  // the key is "namespace/name"
  bool is_ephemeral = false;
};

struct PodInfo {
  explicit PodInfo(std::shared_ptr<const api::Pod> p);

  std::shared_ptr<const api::Pod> pod;
  std::string key;  // "namespace/name"
  PodRequests requests;
  std::vector<HostPort> host_ports;  // of containers and sidecars
  std::vector<std::string> images;   // with tag, one for each container and init container
  std::vector<std::string> volume_images;  // with tag, one for each image volume
  std::vector<AffinityTerm> affinity_terms;
  std::vector<PodClaim> claims;  // each once
  std::vector<Disk> disks;       // those that the pod names directly
  std::int64_t priority = 0;

  const std::string& uid() const { return pod->metadata.uid; }
  const std::string& namespace_() const { return pod->metadata.namespace_; }
  const api::StringMap& labels() const { return pod->metadata.labels; }
  bool is_terminating() const { return !pod->metadata.deletionTimestamp.empty(); }
  bool uses_claim(const std::string& claim_key) const;
};

using PodInfoPtr = std::shared_ptr<const PodInfo>;
inline PodInfoPtr make_pod_info(std::shared_ptr<const api::Pod> pod) {
  return std::make_shared<const PodInfo>(std::move(pod));
}

// Whether both ports cannot be used on one node: same protocol and port, and the same address or one of them 0.0.0.0.
bool are_conflicting(const HostPort& a, const HostPort& b);

}  // namespace kubeloop::scheduler
