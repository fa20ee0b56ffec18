// Turns the scheduler's events into writes of events.k8s.io/v1 objects: the first occurrence creates an Event, the
// second turns it into a series with a PATCH, later ones are counted and written periodically. Pure; owned by the
// EventWriter. Source: client-go tools/events.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "libs/api/views/pod.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::scheduler {

struct PodEvent {
  std::string namespace_, name, uid, resource_version;  // of the pod
  std::string type, reason, action, note;
  std::string controller;                   // the profile that reports it; at first the pod's own
  std::shared_ptr<const api::Pod> related;  // of a victim: the pod that preempts it

  PodEvent(const api::Pod& pod, std::string type, std::string reason, std::string action, std::string note);
};

struct EventWrite {
  bool is_new = true;  // POST; otherwise a strategic merge PATCH
  std::string namespace_, name, body;
};

class EventSeries {
 public:
  // `host` is part of the events' reportingInstance.
  explicit EventSeries(std::string host) : host_(std::move(host)) {}

  // The write for this event, if one is necessary. Two events are equal if everything except note and time is,
  // including the pod's resourceVersion; so a change of the pod starts a new Event.
  std::optional<EventWrite> record(const PodEvent& event, WallTime now);

  // Call every 6 minutes. Forgets events that have not occurred for that long, after writing the final count of a
  // series; writes running series every 30 minutes.
  std::vector<EventWrite> flush(WallTime now);

  bool is_empty() const { return known_.empty(); }

 private:
  struct Known {
    std::string namespace_, name;
    std::int64_t count = 1;
    WallTime last_seen{};
    WallTime last_written{};
  };

  EventWrite patch_of(const Known& known) const;
  std::string make_body(const PodEvent& event, const std::string& name, WallTime now) const;

  std::string host_;
  WallTime last_name_{};  // event names contain a time in nanoseconds, which must be unique
  std::map<std::string, Known> known_;
};

// Shortens a note to the API's limit of 1024 bytes, ending in " ...".
std::string cut_note(const std::string& note);

}  // namespace kubeloop::scheduler
