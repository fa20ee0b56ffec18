// Counts the objects of a run in virtual time. It notices a run that outgrows its limits in a way that its file did not
// show, such as by an autoscaler.
#pragma once
#include <fmt/format.h>

#include "clusters/observe/observer.hpp"

namespace kubeloop::simulator {

class SizeGuard final : public Observer {
 public:
  explicit SizeGuard(std::int64_t max_pods, std::int64_t max_objects)
      : max_pods_(max_pods), max_objects_(max_objects) {}

  void committed(const apiserver::Change& change, Instant /*at*/) override {
    const bool is_put = change.kind == apiserver::Change::Kind::kPut;
    if (is_put && change.create_revision != change.revision) return;
    const int growth = is_put ? 1 : -1;
    objects_ += growth;
    if (change.key.starts_with("/registry/pods/")) pods_ += growth;
    if (pods_ > max_pods_ || objects_ > max_objects_) is_exceeded_ = true;
  }

  // Stays true, even if objects are deleted afterwards.
  bool is_exceeded() const { return is_exceeded_; }
  std::string message() const {
    return fmt::format("the cluster has grown too large: a run can have at most {} pods and {} objects", max_pods_,
                       max_objects_);
  }

 private:
  std::int64_t max_pods_, max_objects_;
  std::int64_t pods_ = 0, objects_ = 0;
  bool is_exceeded_ = false;
};

}  // namespace kubeloop::simulator
