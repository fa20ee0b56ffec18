// Answers questions about a running scheduler's decisions: why a pod is where it is, why it is Pending, and how many
// more pods would fit. It changes nothing, and calls no extender. A view of the Scheduler, which must outlive it.
#pragma once
#include "libs/client/api_client.hpp"
#include "scheduler/cache.hpp"
#include "scheduler/explain/decision_log.hpp"
#include "scheduler/explain/question.hpp"

namespace kubeloop::scheduler {

// Copies of a pod that depend on each other are really placed, one by one, and each takes some kilobytes.
inline constexpr int kMaxPlacedCopies = 20'000;
inline constexpr Duration kMaxCountingTime = std::chrono::seconds(30);

struct Explainer {
  const Env& env;
  std::span<const Profile> profiles;
  Cache& cache;
  const Nominator& nominator;
  const DecisionLog& decisions;
  bool is_ready = true;  // the cache is complete
  bool is_leading = true;

  // For a bound pod: the decision that placed it. For a Pending pod: what the filters say now, because its last attempt
  // may be minutes old. 404 for an unknown node, 503 until the scheduler is ready.
  Result<std::string> explain(const api::Pod& pod, const Question& question) const;

  // Adds copies of the pod to a copy of the cache until one does not fit, without preempting. The scheduler goes on
  // meanwhile. At one of the limits above, the answer is "at least". 400 if no profile has the pod's schedulerName.
  awaitable<Result<std::string>> capacity(api::Pod pod, Question question) const;
};

// The pod that the question is about. The hub also has pods that have ended, and those that were created just now.
awaitable<Result<api::Pod>> fetch_pod(client::ApiClient& hub, Question question);

// Serves the paths of question.hpp to callers who send `key` as a bearer token. An error's body is one line of text.
awaitable<http::Response> serve_question(Explainer explainer, client::ApiClient hub, std::string key,
                                         http::Request request);

}  // namespace kubeloop::scheduler
