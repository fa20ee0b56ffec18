// The events that Falco sees on a node: the programs that processes start, the files that they open, and their
// connections. An event is a copy of its fields, so it can be judged after its process has ended.
#pragma once
#include <deque>
#include <map>
#include <string>

#include "features/toolbox/console/machine.hpp"
#include "libs/os/kernel/traced_calls.hpp"

namespace kubeloop::kubelet_sim::falco {

// Values by the name of their field, such as "proc.name" or "proc.aname[2]". A field without a value is absent.
using Event = std::map<std::string, std::string, std::less<>>;

// The fields that events can have, separated by spaces. "[]" stands for any argument.
extern const std::string_view kFields;
// The values of evt.type that rules may name. The C libraries of the images use only some of them.
inline constexpr std::string_view kEventTypes = "connect creat execve execveat open openat openat2";

// Collects the events of one node. Add it to Kernel::tracers; both arguments must outlive it.
class EventQueue final : public CallTracer {
 public:
  static constexpr std::size_t kMaxEvents = 1000;

  // Wakes `reader` for each event, and ignores the calls of that process.
  EventQueue(Machine& machine, Process& reader) : machine_(machine), reader_(reader) {}
  void see(Process& process, const TracedCall& call) override;

  std::deque<Event> events;
  std::size_t dropped = 0;  // because the queue was full

 private:
  struct Origin {
    std::weak_ptr<Container> container;
    Event fields;
    int first_id = 0;  // is added to the ID of a process to get its ID on the node
  };
  // Null for a container of another node.
  const Origin* origin_of(const Container& container);

  Machine& machine_;
  Process& reader_;
  std::map<const Container*, Origin> origins_;
  std::uint64_t count_ = 0;
};

}  // namespace kubeloop::kubelet_sim::falco
