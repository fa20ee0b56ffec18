// Carries out the Effects of one controller: sends the writes, records the events, and holds a key back until the
// informers show what its last plan has written. Owned by a PlanController.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "controller-manager/framework/controller.hpp"
#include "controller-manager/framework/effects.hpp"
#include "controller-manager/framework/expectations.hpp"
#include "libs/base/signal.hpp"
#include "libs/client/decision_log.hpp"
#include "libs/client/event_correlator.hpp"
#include "libs/client/event_recorder.hpp"

namespace kubeloop::controller_manager {

class Runner {
 public:
  // `context` and `queue` must outlive it. `repeats`: the pace at which findings are recorded again, if they are.
  Runner(const ControllerContext& context, client::WorkQueue& queue, const char* event_source,
         std::optional<client::RetryDelays> repeats);

  // Writes to this informer's kind are awaited from now on, and updates start from its texts if it keeps them.
  void rely_on(AnyInformer& informer);
  // True if a write of the key's last plan is still unseen. The key is then queued as soon as all are seen.
  bool holds_back(const std::string& key, client::Cause cause);
  bool has_unseen_write(const api::ObjectMeta& object) const { return expectations_.is_expected(object.uid); }
  // Queues the keys whose writes will never be seen. Runs until it is cancelled.
  awaitable<void> expire_expectations();

  // Each reason says up to which revision its plan has seen this informer.
  void note_read(const AnyInformer& informer) { read_.emplace(informer.kind().plural, &informer); }

  // Returns the first error.
  awaitable<Result<void>> carry_out(std::string key, Effects effects, client::Cause cause);
  // Fails unless the hub agrees that the object is alive, or that it is absent.
  awaitable<Result<void>> confirm(const Effects::ObjectAt& object, bool is_alive, client::Cause cause);
  void record(const Event& event, client::Cause cause);
  // Takes no token of the controller's pace, because a run may leave out the repeats of a finding.
  void record_finding(const Event& event, client::Cause cause);
  // For decisions that no plan of `key` makes: all that hold for it now.
  void record(const std::string& key, std::vector<Decision> decisions, client::Cause cause);
  client::DecisionLog& decision_log() { return decisions_; }

 private:
  struct Turn;
  struct Findings {
    std::string text;  // of all, to recognise them
    std::vector<Event> events;
  };
  bool is_skipped(const Event& event) const;
  [[nodiscard]] Reason seen_revisions() const;
  static void sign_reasons(Effects& effects, const std::string& key, const Reason& seen);
  void record_events(const Effects& effects, const Turn& turn);
  awaitable<void> repeat_findings();
  awaitable<void> send_all(const Effects& effects, Turn& turn);
  awaitable<void> send_sequence(const Sequence& sequence, int& code, Turn& turn);
  awaitable<Result<std::string>> send(const Write& write, client::Cause cause);
  awaitable<Result<std::string>> send_update(const Write& write, client::Cause cause);
  int note_success(const Write& write, std::string answer, Turn& turn);
  int note_failure(const Write& write, const Status& error, Turn& turn);
  void expect(const Write& write, const api::ObjectMeta* answer, const Turn& turn);

  const ControllerContext& context_;
  client::ApiClient client_;
  client::WorkQueue& queue_;
  client::EventRecorder events_;
  client::EventCorrelator paid_events_;  // it sees the skipped ones too, so that skipping keeps the pace
  client::DecisionLog decisions_;
  std::map<std::string, const AnyInformer*> informers_;  // by plural
  std::map<std::string_view, const AnyInformer*> read_;
  Expectations expectations_;
  Signal expected_;
  std::map<std::string, client::Cause> held_;      // by key
  std::map<std::string, Findings> last_findings_;  // by key
  std::optional<client::WorkQueue> repeats_;       // the keys whose findings are due again
};

// Batch sizes 1, 2, 4, ... that add up to `count`, so that a refusal costs few requests. Source: slowStartBatch in
// Kubernetes' job and ReplicaSet controllers.
std::vector<std::int64_t> slow_start_batches(std::int64_t count);

}  // namespace kubeloop::controller_manager
