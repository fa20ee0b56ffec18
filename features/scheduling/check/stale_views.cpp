// Judges a binding by every view that the scheduler may have had. Its views of the pod, of the other pods, of nodes and
// of the other kinds each lag by themselves. Declared in timeline.hpp.
#include <algorithm>
#include <utility>

#include "features/scheduling/check/timeline.hpp"

namespace kubeloop::simulator {
namespace {

constexpr int kMaxJudgedViews = 30'000;
constexpr std::size_t kMaxOrderedBindings = 16;

class StaleViews {
 public:
  explicit StaleViews(const ChangeWindow& window) : window_(window) {
    for (const SeenChange& one : window.changes) {
      using enum SeenChange::Kind;
      if (one.kind == kBinding) bindings_.push_back(&one);
      if (one.kind == kMinor || one.kind == kBinding) continue;
      (one.is_of_pod() ? of_pods_ : one.kind == kOther ? of_others_ : of_nodes_).push_back(&one);
    }
  }

  [[nodiscard]] const std::vector<const SeenChange*>& bindings() const { return bindings_; }

  // `known` are the bindings that were decided before.
  Legality judge(const SeenChange& binding, const std::vector<const SeenChange*>& known) {
    Legality best = Legality::kIllegal;
    HeldObjects with_nodes = window_.base;
    for (const SeenChange* other : known) with_nodes.put_pod(first_version(*other)->pod, other->after->node);
    for (auto node = of_nodes_.begin();; (*node++)->apply_to(with_nodes)) {
      HeldObjects with_others = with_nodes;
      for (auto other = of_others_.begin();; (*other++)->apply_to(with_others)) {
        const Legality found = judge_with_pods(with_others, binding, known);
        if (found == Legality::kLegal || views_ > kMaxJudgedViews) return Legality::kLegal;
        if (found == Legality::kDependsOnOrder) best = found;
        if (other == of_others_.end() || *other > &binding) break;
      }
      if (node == of_nodes_.end() || *node > &binding) return best;
    }
  }

  // `known` has the bits of `bindings()`.
  bool can_go_on_from(std::uint32_t known) {
    if (known + 1 == 1U << bindings_.size()) return true;
    if (!dead_ends_.insert(known).second) return false;
    std::vector<const SeenChange*> earlier;
    for (std::size_t i = 0; i < bindings_.size(); ++i) {
      if ((known >> i & 1U) != 0) earlier.push_back(bindings_[i]);
    }
    for (std::size_t i = 0; i < bindings_.size(); ++i) {
      if ((known >> i & 1U) != 0 || judge(*bindings_[i], earlier) != Legality::kLegal) continue;
      if (can_go_on_from(known | 1U << i)) return true;
    }
    return false;
  }

 private:
  [[nodiscard]] HeldPodPtr first_version(const SeenChange& binding) const {
    const auto first = std::ranges::find_if(window_.changes, [&](const auto& one) { return one.is_of(binding.pod()); });
    return first->before ? first->before : first->after;
  }

  [[nodiscard]] std::vector<HeldPodPtr> versions_before(const SeenChange& binding) const {
    std::vector<HeldPodPtr> versions = {first_version(binding)};
    for (const SeenChange* one : of_pods_) {
      if (one < &binding && one->is_of(binding.pod()) && one->before && one->after) versions.push_back(one->after);
    }
    return versions;
  }

  Legality judge_with_pods(HeldObjects held, const SeenChange& binding, const std::vector<const SeenChange*>& known) {
    Legality best = Legality::kIllegal;
    const auto versions = versions_before(binding);
    for (auto next = of_pods_.begin();; ++next) {
      ++views_;
      for (const HeldPodPtr& own : versions) {
        const auto breaches = breaches_of(held, *own, binding.after->node, BindingStage::kWritten);
        if (breaches.empty()) return Legality::kLegal;
        if (std::ranges::all_of(breaches, depends_on_order)) best = Legality::kDependsOnOrder;
      }
      if (next == of_pods_.end() || *next > &binding) return best;
      const SeenChange& change = **next;
      const auto is_its = [&](const SeenChange* one) { return change.is_of(one->pod()); };
      if (is_its(&binding)) continue;
      if (const auto bound = std::ranges::find_if(known, is_its); bound != known.end() && change.after) {
        held.put_pod(change.after->pod, (*bound)->after->node);
      } else if (!change.after || std::ranges::none_of(bindings_, is_its)) {
        change.apply_to(held);
      }
    }
  }

  ChangeWindow window_;
  std::vector<const SeenChange*> bindings_, of_pods_, of_nodes_, of_others_;
  std::set<std::uint32_t> dead_ends_;
  int views_ = 0;
};

}  // namespace

void SeenChange::apply_to(HeldObjects& held) const {
  if (after) return held.put_pod(after);
  if (before) return held.erase_pod(before->key);
  held.note(change);
}

Legality legality_in(const ChangeWindow& window, std::size_t index) {
  StaleViews views(window);
  const SeenChange& binding = window.changes[index];
  auto known = views.bindings();
  std::erase_if(known, [&](const SeenChange* one) { return one >= &binding; });
  return views.judge(binding, known);
}

bool has_legal_order(const ChangeWindow& window) {
  StaleViews views(window);
  return views.bindings().size() > kMaxOrderedBindings || views.can_go_on_from(0);
}

}  // namespace kubeloop::simulator
