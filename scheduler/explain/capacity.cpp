// `kubeloop capacity`: counts how many copies of a pod fit, and finds what refuses the next one. Most pods care only
// about their own node, so each node is filled by itself. Pods that look at other nodes are really scheduled.
#include <fmt/format.h>

#include "scheduler/devices/extended_resources.hpp"
#include "scheduler/explain/explainer.hpp"
#include "scheduler/explain/explanation.hpp"
#include "scheduler/run_plugins.hpp"

namespace kubeloop::scheduler {
namespace {

class CapacityCount {
 public:
  CapacityCount(const Explainer& scheduler, const Profile& profile, const api::Pod& pod, int limit)
      : env_(scheduler.env),
        profile_(profile),
        trial_(scheduler.cache.copy()),
        nominator_(scheduler.nominator),
        model_(pod),
        limit_(limit) {
    profile_.post_filter.clear();
    // Their claims would be created with the pods.
    has_own_claims_ = std::erase_if(model_.spec.volumes, [](const auto& one) { return one.ephemeral.has_value(); }) > 0;
  }

  awaitable<void> count() { return looks_at_other_nodes() ? place_copies() : fill_nodes(); }

  nlohmann::json document() {
    nlohmann::json document = {{"fits", count_}, {"isExact", next_.has_value()}, {"profile", profile_.scheduler_name}};
    document["summary"] =
        next_ ? fmt::format("{} like this would fit.", counted(count_, "more pod"))
              : fmt::format("At least {} like this would fit; counting stopped there.", counted(count_, "more pod"));
    std::map<int, std::vector<std::string>, std::greater<>> alike;
    for (const auto& [node, pods] : by_node_) alike[pods].push_back(node);
    for (const auto& [pods, nodes] : alike) document["placements"].push_back({{"pods", pods}, {"nodes", nodes}});
    if (next_) document["refused"] = group_refusals(*next_copy(), *next_, &snapshot());
    if (next_ && document["refused"].empty()) document["notes"].push_back(next_->message);
    if (has_own_claims_)
      document["notes"].push_back("Each pod would get a PVC of its own. Whether they get volumes was not checked.");
    return document;
  }

 private:
  const Snapshot& snapshot() { return trial_->snapshot(&nominator_); }
  bool must_stop() const { return count_ >= limit_ || env_.clock.now() > deadline_; }

  PodInfoPtr next_copy() {
    model_.metadata.uid = model_.metadata.name = fmt::format("copy-{}", count_ + 1);
    return make_pod_info(std::make_shared<const api::Pod>(model_));
  }

  bool looks_at_other_nodes() {
    const auto pod = next_copy();
    // The profile may have default constraints.
    auto spreads = [&](const auto& entry) {
      CycleState state;
      return entry.plugin->name() == "PodTopologySpread" &&
             !entry.point->pre_filter(state, *pod, snapshot()).status.is_skip();
    };
    auto is_required = [](const AffinityTerm& term) { return term.kind != AffinityTerm::Kind::kPreference; };
    return !pod->claims.empty() || std::ranges::any_of(pod->affinity_terms, is_required) ||
           std::ranges::any_of(profile_.pre_filter, spreads);
  }

  awaitable<void> place_copies() {
    limit_ = std::min(limit_, kMaxPlacedCopies);
    Rng rng(0);
    for (std::size_t start = 0; !must_stop(); ++count_) {
      const auto pod = next_copy();
      Verdict verdict = schedule_pod(profile_, snapshot(), *pod, rng, start);
      if (verdict.node.empty()) {
        next_.emplace(*pod, verdict, snapshot());
        co_return;
      }
      start = verdict.next_start;
      ++by_node_[verdict.node];
      trial_->assume(pod, verdict.node).commit();
      run_reserve_and_permit(profile_, verdict.state, *pod, verdict.node);
      if (const auto* plan = verdict.state.find<VolumePlan>(); plan && count_ == 0)
        trial_->assume_volumes(pod->uid(), *plan);
      co_await yield(env_);
    }
  }

  awaitable<void> fill_nodes() {
    const auto pod = next_copy();
    const Snapshot& cluster = snapshot();
    CycleState state;
    FilterRun filters(profile_, cluster, *pod, state);
    if (cluster.nodes.empty() || !filters.pre_filter().is_success()) co_return co_await place_copies();  // says why
    DecisionRecord next;
    next.requests = pod->requests.real;
    for (const NodeInfo* node : cluster.nodes) {
      NodeInfo filled = *node;
      for (; filters.filter(filled).is_success(); ++count_) {
        if (must_stop()) co_return;
        filled.add_pod(pod);
        ++by_node_[node->name];
      }
      next.refused.emplace_back(filled, filters.filter(filled), *pod, cluster);
      co_await yield(env_);
    }
    next_ = std::move(next);
  }

  const Env& env_;
  Profile profile_;
  std::unique_ptr<Cache> trial_;
  const Nominator nominator_;
  api::Pod model_;
  int limit_, count_ = 0;
  bool has_own_claims_ = false;
  const Instant deadline_ = env_.clock.now() + kMaxCountingTime;
  std::map<std::string, int> by_node_;
  std::optional<DecisionRecord> next_;  // about the first copy that does not fit
};

}  // namespace

awaitable<Result<std::string>> Explainer::capacity(api::Pod pod, Question question) const {
  if (!is_ready) co_return failure(503, "ServiceUnavailable", "the scheduler is still starting");
  const Profile* profile = find_profile(profiles, pod.spec.schedulerName);
  if (!profile) co_return failure(400, "BadRequest", "the scheduler has no profile \"" + pod.spec.schedulerName + "\"");
  if (!pod.spec.resourceClaims.empty()) {
    co_return failure(400, "BadRequest",
                      "pods with resourceClaims cannot be counted; use `kubeloop whatif DUMP --apply FILE` for them");
  }
  if (!device_backed_resources(*make_pod_info(std::make_shared<api::Pod>(pod)), cache.objects()).names.empty()) {
    co_return failure(400, "BadRequest",
                      "pods whose extended resources come from DRA devices cannot be counted; use `kubeloop whatif "
                      "DUMP --apply FILE` for them");
  }
  CapacityCount count(*this, *profile, pod, question.max_pods);
  co_await count.count();
  co_return render_explanation(count.document(), question.output);
}

}  // namespace kubeloop::scheduler
