// Evaluates the check `order`: records when each entry happened first, and requires these revisions to be in order.
#include <fmt/format.h>

#include <optional>

#include "libs/api/time.hpp"
#include "scenario-runner/checks/track.hpp"
#include "scenario-runner/language/object_state.hpp"

namespace kubeloop::simulator {
namespace {

class OrderTracker final : public CheckTracker {
 public:
  explicit OrderTracker(const OrderCheck& check) : check_(check) {
    for (const auto& entry : check.entries) {
      keys_.push_back(view_key_of(entry.expected.object));
      trackers_.push_back(track_expectation(entry.expected));
      first_.emplace_back();
    }
  }

  void begin(const ClusterView& view) override {
    for (std::size_t i = 0; i < first_.size(); ++i) {
      auto what = check_.entries[i].what;
      bool is_met = what == OrderEntry::What::kCreated
                        ? view.find(keys_[i].plural, keys_[i].key) != nullptr
                        : what == OrderEntry::What::kHolds && trackers_[i]->problem(view).empty();
      if (is_met) first_[i] = First{view.revision, view.time};
    }
  }

  void apply(const ClusterView& view, const ViewChange& change) override {
    for (std::size_t i = 0; i < first_.size(); ++i) {
      if (!first_[i] && has_happened(i, view, change)) first_[i] = First{change.revision, change.time};
    }
  }

  std::string problem(const ClusterView& view) const override {
    for (std::size_t i = 0; i < first_.size(); ++i) {
      const auto& entry = check_.entries[i];
      if (!first_[i]) return fmt::format("\"{}\" has not happened{}", entry.text, why(i, view));
      if (i == 0 || first_[i - 1]->revision <= first_[i]->revision) continue;
      return fmt::format("\"{}\" happened first at revision {} ({}), before \"{}\" at revision {} ({})", entry.text,
                         first_[i]->revision, api::format_micro_time(first_[i]->time), check_.entries[i - 1].text,
                         first_[i - 1]->revision, api::format_micro_time(first_[i - 1]->time));
    }
    return "";
  }

 private:
  struct First {
    std::uint64_t revision = 0;
    WallTime time{};
  };

  bool has_happened(std::size_t i, const ClusterView& view, const ViewChange& change) const {
    const auto& entry = check_.entries[i];
    bool is_itself = change.plural == keys_[i].plural && change.key == keys_[i].key;
    if (entry.what == OrderEntry::What::kCreated) return is_itself && !change.before;
    if (entry.what == OrderEntry::What::kDeleted) return is_itself && !change.after;
    bool is_event = change.plural == "events" && !entry.expected.event_reason.empty();
    return (is_itself || is_event) && trackers_[i]->problem(view).empty();
  }

  std::string why(std::size_t i, const ClusterView& view) const {
    if (check_.entries[i].what != OrderEntry::What::kHolds) return "";
    std::string problem = trackers_[i]->problem(view);
    return problem.empty() ? "" : ": " + problem;
  }

  const OrderCheck& check_;
  std::vector<ViewKey> keys_;
  std::vector<std::unique_ptr<CheckTracker>> trackers_;
  std::vector<std::optional<First>> first_;
};

}  // namespace

std::unique_ptr<CheckTracker> track_order(const OrderCheck& check) {
  return std::make_unique<OrderTracker>(check);
}

}  // namespace kubeloop::simulator
