// The interface for observing the hub from outside: durable changes, responses to clients, and watch events. The class
// Observers forwards them to several observers. Faults are injected between this point and the component, so observers
// see what the hub really did.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "libs/base/time.hpp"

namespace kubeloop::http {
struct Request;
}  // namespace kubeloop::http

namespace kubeloop::simulator {

// The response to any request except a watch.
struct Answered {
  std::string_view actor;   // as the client names itself: "scheduler", "controller-manager/replicaset"
  std::string_view method;  // GET, POST, PUT, PATCH, DELETE
  std::string_view target;  // path and query
  Instant asked_at{};
  int code = 0;
  std::string_view body;   // of the answer when it is text
  api::ObjectPtr object;   // the answer when it is an object of the hub; null otherwise

  std::string text() const { return object ? object->text() : std::string(body); }
};

struct WatchOpened {
  std::uint64_t stream = 0;  // never reused
  std::string_view actor;
  std::string_view resource;  // plural[.group], as in Header: "pods", "leases.coordination.k8s.io"
  std::string_view namespace_;
  std::string_view label_selector, field_selector;
  std::string_view resource_version;  // as requested: "", "0" or a revision
};

struct WatchLine {
  std::uint64_t stream = 0;
  std::string_view type;       // ADDED, MODIFIED, DELETED, BOOKMARK, ERROR
  api::ObjectPtr object;
  std::uint64_t revision = 0;  // its metadata.resourceVersion; 0 = none
};

// The contents of the store by key ("/registry/pods/default/web").
using StoredObjects = std::map<std::string, api::ObjectPtr>;

class Observer {
 public:
  virtual ~Observer() = default;
  // A change has become durable. Called in revision order, before any client gets the answer.
  virtual void committed(const apiserver::Change& change, Instant at) {}
  // A revision of etcd has changed no object that the hubs serve.
  virtual void skipped(apiserver::Revision revision) {}
  // A request other than GET is about to be sent.
  virtual void asked(std::string_view actor, const http::Request& request) {}
  virtual void answered(const Answered& answer, Instant at) {}
  virtual void watch_opened(const WatchOpened& watch, Instant at) {}
  virtual void watch_line(const WatchLine& line, Instant at) {}
  virtual void watch_ended(std::uint64_t stream, Instant at) {}
  // The hub has died and starts again at revision `current`. If the power failed, writes that were not durable yet are
  // lost.
  virtual void hub_restarted(apiserver::Revision current, Instant at) {}
  // The scenario has ended, faults are healed, and nothing is in progress any more.
  virtual void came_to_rest(const StoredObjects& objects, Instant at) {}
};

// Several observers as one. Each is called for everything, in the order in which they were added.
class Observers final : public Observer {
 public:
  void add(Observer& observer) { all_.push_back(&observer); }

  void committed(const apiserver::Change& change, Instant at) override {
    for (auto* one : all_) one->committed(change, at);
  }
  void skipped(apiserver::Revision revision) override {
    for (auto* one : all_) one->skipped(revision);
  }
  void asked(std::string_view actor, const http::Request& request) override {
    for (auto* one : all_) one->asked(actor, request);
  }
  void answered(const Answered& answer, Instant at) override {
    for (auto* one : all_) one->answered(answer, at);
  }
  void watch_opened(const WatchOpened& watch, Instant at) override {
    for (auto* one : all_) one->watch_opened(watch, at);
  }
  void watch_line(const WatchLine& line, Instant at) override {
    for (auto* one : all_) one->watch_line(line, at);
  }
  void watch_ended(std::uint64_t stream, Instant at) override {
    for (auto* one : all_) one->watch_ended(stream, at);
  }
  void hub_restarted(apiserver::Revision current, Instant at) override {
    for (auto* one : all_) one->hub_restarted(current, at);
  }
  void came_to_rest(const StoredObjects& objects, Instant at) override {
    for (auto* one : all_) one->came_to_rest(objects, at);
  }

 private:
  std::vector<Observer*> all_;
};

}  // namespace kubeloop::simulator
