// The disruption controller: keeps the status of every PodDisruptionBudget up to date, which the eviction API relies
// on, and resets a pod's DisruptionTarget condition if no deletion followed. Its writes have the resourceVersion that
// it has read as a precondition. Source: Kubernetes' disruption controller.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "controller-manager/controller.hpp"
#include "controller-manager/controllers/disruption/budget_index.hpp"
#include "controller-manager/controllers/disruption/plan.hpp"
#include "controller-manager/kind_follower.hpp"
#include "libs/client/event_recorder.hpp"
#include "libs/client/work_queue.hpp"

namespace kubeloop::controller_manager {

class DisruptionController final : public Controller {
 public:
  explicit DisruptionController(ControllerContext context);

  awaitable<void> run() override;
  std::vector<std::pair<std::string, const client::WorkQueue*>> queues() const override;

 private:
  using Outcome = Result<client::ReconcileResult>;
  using PodPtr = BudgetIndex::PodPtr;
  using BudgetPtr = std::shared_ptr<const api::PodDisruptionBudget>;

  struct BudgetSync final : client::Reconciler {
    explicit BudgetSync(DisruptionController& c) : controller(c) {}
    awaitable<Outcome> reconcile(std::string key, client::Cause cause) override {
      return controller.sync_budget(std::move(key), cause);
    }
    DisruptionController& controller;
  };
  struct StaleSync final : client::Reconciler {
    explicit StaleSync(DisruptionController& c) : controller(c) {}
    awaitable<Outcome> reconcile(std::string key, client::Cause cause) override {
      return controller.reset_stale_condition(std::move(key), cause);
    }
    DisruptionController& controller;
  };
  // A controller of covered pods, and one of these pods.
  struct Owner {
    api::OwnerReference reference;
    std::string pod;
  };
  // A controller and the number of replicas it wants.
  struct Scale {
    std::string uid;
    std::int64_t replicas = 0;
  };

  void on_pod_change(const PodPtr& before, const PodPtr& after, client::Cause cause);
  void on_budget_change(const BudgetPtr& before, const BudgetPtr& after, client::Cause cause);
  void on_discovery();
  awaitable<Outcome> sync_budget(std::string key, client::Cause cause);
  awaitable<Outcome> reset_stale_condition(std::string key, client::Cause cause);
  // The total replicas that the controllers of the budget's pods want.
  awaitable<Result<std::int64_t>> total_scale(std::string namespace_, std::vector<Owner> owners, client::Cause cause);
  std::optional<Scale> known_scale(const std::string& namespace_, const api::OwnerReference& reference) const;
  awaitable<Result<std::optional<Scale>>> read_scale(std::string namespace_, api::OwnerReference reference,
                                                     client::Cause cause);
  // Computes the budget's status patch from its pods, records its events and sets `recheck_after`.
  std::optional<std::string> plan(const api::PodDisruptionBudget& budget, Result<std::int64_t> scale,
                                  std::optional<Duration>& recheck_after, client::Cause cause);

  ControllerContext context_;
  client::EventRecorder events_;
  client::WorkQueue budgets_, stale_;
  BudgetSync budget_sync_{*this};
  StaleSync stale_sync_{*this};
  BudgetIndex index_;
  KindFollower kinds_{context_, [this] { on_discovery(); }};
  std::set<std::string> lacking_kind_;  // the budgets that wait for a kind, or for its subresource `scale`
};

}  // namespace kubeloop::controller_manager
