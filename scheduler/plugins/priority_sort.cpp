// PrioritySort: orders the queue by priority, highest first, then by waiting time, longest first.
#include "scheduler/framework/profile.hpp"
#include "scheduler/scheduling_queue.hpp"

namespace kubeloop::scheduler {

class PrioritySort final : public Plugin, public QueueSortPlugin {
 public:
  std::string_view name() const override { return "PrioritySort"; }
  bool less(const QueuedPod& a, const QueuedPod& b) const override {
    if (a.pod->priority != b.pod->priority) return a.pod->priority > b.pod->priority;
    return a.timestamp < b.timestamp;
  }
};

template <>
std::unique_ptr<Plugin> make_plugin<PrioritySort>(const PluginArgs&) {
  return std::make_unique<PrioritySort>();
}

}  // namespace kubeloop::scheduler
