// The pods of each controller with their counts, and the pods without a controller. The pod informer keeps this up to
// date before it calls any other handler, so that a lookup never scans all pods. Owned by the Informers.
#pragma once
#include <cstdint>

#include "controller-manager/framework/object_index.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::controller_manager {

// Has not ended and is not being deleted. Source: IsPodActive in Kubernetes' controller_utils.
bool is_active(const api::Pod& pod);
// Is being deleted but has not ended. Source: IsPodTerminating in Kubernetes' controller_utils.
bool is_terminating(const api::Pod& pod);
// Has the condition Ready=True.
bool is_ready(const api::Pod& pod);

struct PodCounts {
  std::int64_t all = 0;
  std::int64_t active = 0;
  std::int64_t ready = 0;  // of the active ones
  std::int64_t terminating = 0;
  std::int64_t succeeded = 0, failed = 0;  // by phase

  // Pods that have not ended, including terminating ones.
  std::int64_t not_ended() const { return all - succeeded - failed; }
};

class OwnedPods {
 public:
  using Ptr = OwnedIndex<api::Pod>::Ptr;
  using Pods = OwnedIndex<api::Pod>::Objects;

  void apply(const Ptr& before, const Ptr& after);

  // Pods by "namespace/name": those of one controller, or those in a namespace without any. The reference is valid
  // until the next co_await; copy what is needed longer.
  const Pods& of(const std::string& controller_uid) const { return index_.of(controller_uid); }
  const Pods& orphans(const std::string& namespace_) const { return index_.orphans(namespace_); }
  PodCounts counts(const std::string& controller_uid) const;

 private:
  void count(const api::Pod& pod, int sign);

  OwnedIndex<api::Pod> index_;
  std::map<std::string, PodCounts> counts_;
};

}  // namespace kubeloop::controller_manager
