// An informer for a kind that comes and goes with its definition. It sends no request, and has no objects, unless it is
// told to run. It must outlive the tasks that it spawns.
#pragma once
#include "libs/base/cancellable.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/informer.hpp"

namespace kubeloop::client {

template <class T>
class OnDemandInformer {
 public:
  using Objects = std::map<std::string, std::shared_ptr<const T>>;
  // The kind may not be served at all, so nobody waits longer for its first list.
  static constexpr Duration kLongestFirstList = std::chrono::seconds(3);

  OnDemandInformer(const Env& env, ApiClient client, api::Resource resource)
      : env_(env), client_(std::move(client)), resource_(resource) {}
  OnDemandInformer(const OnDemandInformer&) = delete;

  // Starts or stops it, unless it is as wanted.
  void keep_running(TaskGroup& tasks, bool is_wanted) {
    if (is_wanted == (run_ != nullptr)) return;
    if (!is_wanted) {
      std::exchange(run_, nullptr)->gate->cancel();
      objects_.clear();
      return notify(0);
    }
    run_ = std::make_shared<Run>(Informer<T>(env_, client_, resource_, ListOptions()));
    run_->informer.add_handler([this, own = run_.get()](const auto& before, const auto& after, std::uint64_t revision) {
      if (own != run_.get()) return;
      if (after) {
        objects_[key_of(*after)] = after;
      } else {
        objects_.erase(key_of(*before));
      }
      notify(revision);
    });
    tasks.spawn(std::string(resource_.plural), watch(run_));
    tasks.spawn("first list", settle(run_));
  }

  // False from its start until its first list, or until that is overdue.
  bool is_settled() const { return !run_ || run_->is_settled; }
  awaitable<void> wait_until_settled() {
    while (!is_settled()) co_await changed_.wait();
  }
  // By key. The reference stays valid.
  const Objects& objects() const { return objects_; }

  // Is called after each change of objects() or is_settled(), with the revision or 0.
  std::function<void(std::uint64_t)> on_change;

 private:
  struct Run {
    explicit Run(Informer<T> one) : informer(std::move(one)) {}
    Informer<T> informer;
    std::shared_ptr<CancelGate> gate = std::make_shared<CancelGate>();
    bool is_settled = false;
  };

  void notify(std::uint64_t revision) {
    changed_.notify();
    if (on_change) on_change(revision);
  }
  static awaitable<bool> list_and_watch(std::shared_ptr<Run> run) {
    co_await run->informer.run();
    co_return true;
  }
  static awaitable<bool> first_list(std::shared_ptr<Run> run) {
    co_await run->informer.wait_until_synced();
    co_return true;
  }
  awaitable<void> watch(std::shared_ptr<Run> run) {
    co_await run_cancellable(env_.executor, list_and_watch(run), run->gate);
  }
  awaitable<void> settle(std::shared_ptr<Run> run) {
    co_await with_deadline(env_, kLongestFirstList, first_list(run));
    run->is_settled = true;
    notify(0);
  }

  const Env& env_;
  ApiClient client_;
  api::Resource resource_;
  std::shared_ptr<Run> run_;
  Objects objects_;
  Signal changed_;
};

}  // namespace kubeloop::client
