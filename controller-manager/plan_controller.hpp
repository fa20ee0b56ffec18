// The base of controllers whose plans return Effects. It owns the work queue and the workers, sends the writes and
// records the events. A subclass says which changes queue which keys, and calls its plan.
//
// Most plans return one write. That write comes back through an informer and queues the key again, so a controller that
// is killed between two writes simply goes on from what it finds.
#pragma once
#include <functional>
#include <map>

#include "controller-manager/controller.hpp"
#include "controller-manager/effects.hpp"
#include "libs/base/signal.hpp"
#include "libs/client/event_recorder.hpp"

namespace kubeloop::controller_manager {

class PlanController : public Controller, private client::Reconciler {
 public:
  awaitable<void> run() final;
  std::vector<std::pair<std::string, const client::WorkQueue*>> queues() const final;

  struct Setup {
    const char* queue;  // its name in the metrics
    const char* event_source = "";
    int workers = 1;
    client::RetryDelays retry = {.longest = std::chrono::minutes(1)};
    // It plays something that runs on the nodes of a real cluster, and so begins only when a kubelet has registered
    // one. A bare control plane thus behaves like that of Kubernetes.
    bool is_add_on = false;
  };

 protected:
  PlanController(ControllerContext context, Setup setup);

  // Override one of the two: plan() if the informers know enough, ask_and_plan() if it must send requests first.
  virtual Effects plan(const std::string& key);
  virtual awaitable<Result<Effects>> ask_and_plan(std::string key, client::Cause cause);

  // No key is planned before this informer has its first list.
  template <class T>
  client::Informer<T>& read(client::Informer<T>& informer) {
    prerequisites_.push_back([&informer] { return informer.wait_until_synced(); });
    return informer;
  }
  // Also queues the key of every object that changes.
  template <class T>
  client::Informer<T>& control(client::Informer<T>& informer) {
    informer.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
      queue_.add(client::key_of(after ? *after : *before), revision);
    });
    return read(informer);
  }
  // Also calls `notice(object, cause)` with the states before and after each change.
  template <class T>
  client::Informer<T>& follow(client::Informer<T>& informer,
                              std::type_identity_t<std::function<void(const T&, client::Cause)>> notice) {
    informer.add_handler([notice](const auto& before, const auto& after, std::uint64_t revision) {
      if (before) notice(*before, revision);
      if (after) notice(*after, revision);
    });
    return read(informer);
  }

  // Fails if the hub has the object.
  awaitable<Result<void>> confirm(Effects::Absent absent, client::Cause cause);
  WallTime wall() const { return context_.env.clock.wall(); }

  ControllerContext context_;
  Informers& informers_;
  client::WorkQueue queue_;
  client::EventRecorder events_;

 private:
  awaitable<Result<client::ReconcileResult>> reconcile(std::string key, client::Cause cause) final;
  void record(const std::string& key, const std::vector<Effects::Event>& events, client::Cause cause);

  Setup setup_;
  std::vector<std::function<awaitable<void>()>> prerequisites_;
  Signal kubelet_seen_;
  std::map<std::string, std::string> last_events_;  // by key, as one text
};

// A controller that looks at one object at a time: it calls `plan(object, now)` whenever the object has changed.
template <class T, class Plan>
std::unique_ptr<Controller> plan_each(const ControllerContext& context, PlanController::Setup setup,
                                      client::Informer<T>& objects, Plan plan) {
  struct Each final : PlanController {
    Each(const ControllerContext& c, Setup s, client::Informer<T>& o, Plan p)
        : PlanController(c, s), informer(control(o)), plan_one(p) {}
    Effects plan(const std::string& key) override {
      const auto object = informer.find(key);
      return object ? plan_one(*object, wall()) : Effects();
    }
    client::Informer<T>& informer;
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
