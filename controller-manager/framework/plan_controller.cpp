// The loop that controllers share: turns changes into keys, takes a key from the work queue, plans, and runs the plan.
#include "controller-manager/framework/plan_controller.hpp"

#include "controller-manager/framework/references.hpp"

namespace kubeloop::controller_manager {
namespace {

constexpr Duration kBatchTimePerPod = 100us;

}  // namespace

bool has_kubelet(const api::Node& node) {
  return node.metadata.annotations.contains("volumes.kubernetes.io/controller-managed-attach-detach");
}

PlanController::PlanController(const ControllerContext& context, Setup setup)
    : context_(context),
      informers_(context_.informers),
      queue_(context_.env.child("queue"), setup.retry),
      runner_(context_, queue_, setup.event_source, setup.repeats),
      setup_(setup) {
  if (!setup.is_add_on) return;
  informers_.nodes.add_handler([this](const auto&, const auto& after, std::uint64_t) {
    if (after && has_kubelet(*after) && !std::exchange(has_seen_kubelet_, true)) kubelet_seen_.notify();
  });
}

std::vector<std::pair<std::string, const client::WorkQueue*>> PlanController::queues() const {
  std::vector<std::pair<std::string, const client::WorkQueue*>> all;
  if (*setup_.queue != 0) all.emplace_back(setup_.queue, &queue_);
  for (const auto& other : others_) std::ranges::move(other->queues(), std::back_inserter(all));
  return all;
}

awaitable<void> PlanController::run() {
  for (const auto& other : others_) context_.tasks.spawn("second queue", other->run());
  if (setup_.is_add_on && !has_seen_kubelet_) co_await kubelet_seen_.wait();
  for (auto* informer : prerequisites_) runner_.note_read(*informer);
  for (auto* informer : prerequisites_) co_await informer->wait_until_synced();
  for (int i = 0; i < setup_.workers; ++i)
    context_.tasks.spawn("worker", client::run_reconciler(context_.env, queue_, *this));
  co_await runner_.expire_expectations();
}

void PlanController::again_unless_idle(std::string key, Duration period, std::function<bool()> is_idle,
                                       Idleness idleness) {
  Clock& clock = context_.env.clock;
  auto on_tick = [this, key = std::move(key), is_idle = std::move(is_idle)] {
    if (is_idle()) return true;
    queue_.add(key, client::Cause());
    return false;
  };
  ticks_.emplace(clock, clock.now() + period, period, std::move(on_tick), std::move(idleness));
}

Effects PlanController::plan(const std::string&) {
  return {};
}

awaitable<Result<Effects>> PlanController::ask_and_plan(std::string key, client::Cause) {
  co_return plan(key);
}

awaitable<Result<client::ReconcileResult>> PlanController::reconcile(std::string key, client::Cause cause) {
  if (runner_.holds_back(key, cause)) co_return client::ReconcileResult();
  auto effects = co_await ask_and_plan(key, cause);
  if (!effects) co_return failure(std::move(effects.error()));
  if (const auto* object = subjects_ && effects->decisions.empty() ? subjects_->find_metadata(key) : nullptr)
    effects->decide(Decision::settled(subjects_->kind(), *object, Reason("undecided")));
  auto done = co_await runner_.carry_out(std::move(key), std::move(*effects), cause);
  if (!done) co_return failure(std::move(done.error()));
  co_return client::ReconcileResult();
}

void PlanController::queue_changes_of(AnyInformer& informer) {
  informer.add_metadata_handler([this](const auto* before, const auto* after, std::uint64_t revision) {
    queue_.add(key_in(after ? *after : *before), revision);
  });
}

void PlanController::writes(AnyInformer& informer) {
  prerequisites_.push_back(&informer);
  runner_.rely_on(informer);
}

void PlanController::updates(AnyInformer& informer) {
  informer.keep_texts();
  writes(informer);
}

void PlanController::manages(AnyInformer& owners, std::initializer_list<AnyInformer*> owned) {
  updates(owners);
  owners.add_metadata_handler([this](const auto* before, const auto* after, std::uint64_t revision) {
    const auto key = key_in(after ? *after : *before);
    if (after) owners_[key] = after->uid;
    queue_owner(key, revision);
    if (!after) owners_.erase(key);
  });
  for (auto* informer : owned) {
    writes(*informer);
    informer->add_metadata_handler(std::bind_front(&PlanController::queue_owners_of, this, owners.kind()));
  }
}

void PlanController::queue_owner(const std::string& key, client::Cause cause) {
  const auto owner = owners_.find(key);
  if (owner != owners_.end())
    queue_.add_after(key, informers_.owned_pods.counts(owner->second).all * kBatchTimePerPod, cause);
}

void PlanController::queue_owners_of(const api::Resource& kind, const api::ObjectMeta* before,
                                     const api::ObjectMeta* after, client::Cause cause) {
  if (owners_.empty()) return;
  for (const auto* object : {before, after}) {
    // By name and not by uid: an owner may wait for a name that an object of its predecessor still has.
    const auto* owner = object ? controller_of_kind(*object, kind) : nullptr;
    if (owner) queue_owner(object->namespace_ + "/" + owner->name, cause);
  }
  const auto& object = after ? *after : *before;
  const bool was_the_same = before && after && !api::controller_of(*before) && before->labels == after->labels;
  if (api::controller_of(object) || was_the_same) return;
  for (const auto& [key, uid] : in_namespace(owners_, object.namespace_)) queue_owner(key, cause);
}

}  // namespace kubeloop::controller_manager
