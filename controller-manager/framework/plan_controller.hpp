// The way to write a controller. A subclass says which changes queue which keys, and returns the Effects for a key.
// This class owns the work queue and the workers, has the Runner carry the effects out, and retries after a failure.
//
// Plans are level-based: a write comes back through an informer and queues the key again, so a controller that is
// killed between two writes goes on from what it finds.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "controller-manager/framework/controller.hpp"
#include "controller-manager/framework/effects.hpp"
#include "controller-manager/framework/runner.hpp"
#include "libs/base/signal.hpp"
#include "libs/base/ticks.hpp"

namespace kubeloop::controller_manager {

class PlanController : public Controller, private client::Reconciler {
 public:
  awaitable<void> run() final;
  std::vector<std::pair<std::string, const client::WorkQueue*>> queues() const final;

  struct Setup {
    const char* queue;  // its name in the metrics; "" leaves it out
    const char* event_source = "";
    int workers = 1;
    client::RetryDelays retry = {.longest = std::chrono::minutes(1)};
    // It plays something that runs on the nodes of a real cluster, and so begins only when a kubelet has registered
    // one. A bare control plane thus behaves like that of Kubernetes.
    bool is_add_on = false;
    bool updates_its_objects = false;  // for plan_each()
    // The pace at which findings are recorded again: that of the resync or the retry which repeats them in Kubernetes.
    std::optional<client::RetryDelays> repeats{};
    bool decides_about_its_objects = false;  // for plan_each()
  };

 protected:
  PlanController(const ControllerContext& context, Setup setup);

  // Override one of the two: plan() if the informers know enough, ask_and_plan() if it must ask the hub first.
  virtual Effects plan(const std::string& key);
  virtual awaitable<Result<Effects>> ask_and_plan(std::string key, client::Cause cause);

  // No key is planned before this informer has its first list. All of the following include that.
  template <class T>
  Informer<T>& read(Informer<T>& informer) {
    prerequisites_.push_back(&informer);
    return informer;
  }
  // Queues the key of every object that changes.
  template <class T>
  Informer<T>& control(Informer<T>& informer) {
    queue_changes_of(informer);
    return read(informer);
  }
  // Calls `notice(object, cause)` with the states before and after each change.
  template <class T>
  Informer<T>& follow(Informer<T>& informer,
                      std::type_identity_t<std::function<void(const T&, client::Cause)>> notice) {
    informer.add_handler([notice](const auto& before, const auto& after, std::uint64_t revision) {
      if (before) notice(*before, revision);
      if (after) notice(*after, revision);
    });
    return read(informer);
  }
  // No key is planned again before this informer shows what the key's last plan has written to its kind.
  void writes(AnyInformer& informer);
  // The same for a kind that the plans update: the informer also keeps the texts.
  void updates(AnyInformer& informer);
  // Every plan for an object of this informer must return a decision. One that has none is recorded with the rule
  // "undecided", which fails the tests.
  void decides_about(const AnyInformer& informer) { subjects_ = &informer; }
  // For owners such as Deployments: updates them, and queues one when it or an object that it owns changes.
  void manages(AnyInformer& owners, std::initializer_list<AnyInformer*> owned);
  // Queues one of those owners. A plan reads all of its pods, so the more it has, the longer changes are collected.
  void queue_owner(const std::string& key, client::Cause cause);

  // For the one key that is planned once per period: queues it at the next of those times at which it is not idle.
  void again_unless_idle(std::string key, Duration period, std::function<bool()> is_idle, Idleness idleness = {});

  // For a controller with a second queue: `other` runs beside this one.
  void run_beside(std::unique_ptr<Controller> other) { others_.push_back(std::move(other)); }

  WallTime wall() const { return context_.env.clock.wall(); }

  ControllerContext context_;
  Informers& informers_;
  client::WorkQueue queue_;
  Runner runner_;

 private:
  awaitable<Result<client::ReconcileResult>> reconcile(std::string key, client::Cause cause) final;
  void queue_changes_of(AnyInformer& informer);
  void queue_owners_of(const api::Resource& kind, const api::ObjectMeta* before, const api::ObjectMeta* after,
                       client::Cause cause);

  Setup setup_;
  std::vector<AnyInformer*> prerequisites_;
  const AnyInformer* subjects_ = nullptr;
  Signal kubelet_seen_;
  bool has_seen_kubelet_ = false;
  api::StringMap owners_;  // their uids by key
  std::vector<std::unique_ptr<Controller>> others_;
  std::optional<Ticks> ticks_;
};

// A controller that looks at one object at a time: it calls `plan(object, now)` whenever the object has changed.
template <class T, class Plan>
std::unique_ptr<Controller> plan_each(const ControllerContext& context, PlanController::Setup setup,
                                      Informer<T>& objects, Plan plan) {
  struct Each final : PlanController {
    Each(const ControllerContext& c, Setup s, Informer<T>& o, Plan p)
        : PlanController(c, s), informer(control(o)), plan_one(p) {
      if (s.updates_its_objects) updates(o);
      if (s.decides_about_its_objects) decides_about(o);
    }
    Effects plan(const std::string& key) override {
      const auto object = informer.find(key);
      return object ? plan_one(*object, wall()) : Effects();
    }
    Informer<T>& informer;
    Plan plan_one;
  };
  return std::make_unique<Each>(context, setup, objects, plan);
}

// Whether a kubelet has registered the node, and so leaves the attaching of volumes to the controller manager.
bool has_kubelet(const api::Node& node);

// The view of what the hub answered, or its error.
template <class T>
Result<T> view_of_answer(const Result<std::string>& answer) {
  return answer ? api::decode_view<T>(*answer) : failure(answer.error());
}

template <class T>
struct ItemsOf {
  std::vector<T> items;
  BOOST_DESCRIBE_CLASS(ItemsOf, (), (items), (), ())
};

}  // namespace kubeloop::controller_manager
