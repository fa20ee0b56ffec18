// Checker "quiet": finds a hot loop of our components among the writes that do not disturb a cluster's rest, which are
// those of Events and nodes. Kubernetes repeats them for as long as a probe fails or a node is under pressure, but at a
// limited rate. Any other write ends the rest: a timer has fired, such as a CronJob's or a deadline's.
#include <fmt/core.h>

#include <map>

#include "clusters/observe/checker.hpp"

namespace kubeloop::simulator {
namespace {

// In the three minutes for which a run watches the rest: 50 a second, which is a kubelet's eventRecordQPS. A kubelet
// records each failure of each probe, and a probe runs at most once a second.
constexpr int kMostWritesAtRest = 9000;

class Quiet final : public Checker {
 public:
  std::string_view name() const override { return "quiet"; }
  std::string_view rule() const override {
    return "while the cluster is at rest, neither a node nor the Events about one object are written in a hot loop";
  }
  void check(const Commit& commit) override;
  void begin_quiet() override { is_on_ = true; }
  void end_quiet() override { is_on_ = false; }

 private:
  bool is_on_ = false;
  std::map<std::string, int> writes_;
};

void Quiet::check(const Commit& commit) {
  if (!is_on_ || commit.is_of("leases.coordination.k8s.io")) return;
  const bool is_event = commit.is_of("events");
  if (is_event && commit.is_delete()) return;
  if (!is_event && !commit.is_of("nodes")) return end_quiet();
  std::string subject = commit.name();
  // An Event's name is that of its object, a dot, and a time.
  if (is_event) subject = subject.substr(0, subject.rfind('.')) + ".*";
  if (++writes_[subject] != kMostWritesAtRest + 1) return;
  report_violation(fmt::format("{} was written more than {} times although the cluster is at rest, last at revision {}",
                               subject, kMostWritesAtRest, commit.change.revision),
                   commit.change.revision, commit.at);
}

}  // namespace

std::unique_ptr<Checker> make_quiet() {
  return std::make_unique<Quiet>();
}

}  // namespace kubeloop::simulator
