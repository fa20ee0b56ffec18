// Records Events (core/v1) about objects, in the background and as best effort, like client-go's recorder. A repeated
// event increases the count of the first one. Events are dropped, with a warning in the log, when the API server stays
// unreachable or 1,000 are waiting.
#pragma once
#include <memory>
#include <string>

#include "libs/api/views/core.hpp"
#include "libs/base/env.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"

namespace kubeloop::client {

class EventRecorder {
 public:
  // `component` and `host` become the event's source and its reportingComponent and reportingInstance. After 25
  // events of one type about an object, only one in 5 minutes is recorded.
  EventRecorder(Env env, TaskGroup& tasks, ApiClient client, std::string component, std::string host);
  ~EventRecorder();

  // `type` is Normal or Warning. The event is created in the object's namespace, or in `default` for cluster-scoped
  // objects.
  void event(const api::ObjectReference& about, std::string type, std::string reason, std::string message, Cause cause);
  // Waits until all events have been written or dropped, but at most `limit`. For a component that is about to end.
  awaitable<void> drain(Duration limit);

 private:
  struct State;
  static awaitable<void> write_all(std::shared_ptr<State> state, TaskGroup* tasks);

  std::shared_ptr<State> state_;
};

}  // namespace kubeloop::client
