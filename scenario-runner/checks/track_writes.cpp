// Evaluates the check `writes`: counts the commits of a component in the flow log.
#include <fmt/format.h>

#include <map>

#include "scenario-runner/checks/track.hpp"
#include "scenario-runner/language/match.hpp"

namespace kubeloop::simulator {
namespace {

class WritesTracker final : public CheckTracker {
 public:
  explicit WritesTracker(const WritesCheck& check) : check_(check) {}

  void on_commit(const FlowEvent& event) override {
    const auto& actor = event.actor();
    bool is_by = check_.by == "*" || actor == check_.by || actor.starts_with(check_.by + "/");
    if (!is_by || (!check_.verb.empty() && event.verb() != check_.verb)) return;
    const auto& object = event.object_name();
    std::string resource = object.substr(0, object.find('/'));
    if (!check_.resource.empty() && resource != check_.resource) return;
    ++count_;
    ++counts_[event.verb() + " " + resource];
  }

  std::string problem(const ClusterView& view) const override {
    if (passes(count_, check_.count)) return "";
    std::string parts;
    for (const auto& [what, count] : counts_) parts += fmt::format("{}{} {}", parts.empty() ? "" : ", ", what, count);
    return fmt::format("{} wrote {} time{}{}, expected {}", check_.by == "*" ? "everybody together" : check_.by, count_,
                       count_ == 1 ? "" : "s", parts.empty() ? "" : " (" + parts + ")", describe_count(check_.count));
  }

 private:
  const WritesCheck& check_;
  std::int64_t count_ = 0;
  std::map<std::string, std::int64_t> counts_;  // by verb and resource: "create pods"
};

}  // namespace

std::unique_ptr<CheckTracker> track_writes(const WritesCheck& check) {
  return std::make_unique<WritesTracker>(check);
}

}  // namespace kubeloop::simulator
