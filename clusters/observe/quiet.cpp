// Checker "quiet": while the cluster is at rest, nothing is written except leases, heartbeats, and updates and
// deletions of old events. begin_quiet() and end_quiet() say when the cluster is at rest.
#include <fmt/core.h>

#include "clusters/observe/checker.hpp"

namespace kubeloop::simulator {
namespace {

// The text without its heartbeat times.
std::string without_heartbeats(std::string_view text) {
  constexpr std::string_view kMember = R"("lastHeartbeatTime":")";
  std::string out;
  while (true) {
    auto at = text.find(kMember);
    if (at == std::string_view::npos) break;
    out += text.substr(0, at);
    text.remove_prefix(at + kMember.size());
    text.remove_prefix(std::min(text.find('"'), text.size()));
  }
  return out.append(text);
}

bool is_heartbeat_commit(const Commit& commit) {
  if (!commit.is_of("nodes") || commit.is_delete() || !commit.before) return false;
  return without_heartbeats(commit.change.object->stored()->json) ==
         without_heartbeats(commit.before->object->stored()->json);
}

// The last update of an event series is written only some time after its last event.
bool is_end_of_series(const Commit& commit) {
  return commit.is_of("events") && !commit.is_delete() && commit.before && !commit.part("series").empty();
}

class Quiet final : public Checker {
 public:
  std::string_view name() const override { return "quiet"; }
  std::string_view rule() const override {
    return "while the cluster is at rest, nothing is committed except leases, the heartbeats in nodes' conditions, "
           "deletions of expired events and the last update of an event series";
  }
  void check(const Commit& commit) override;
  void begin_quiet() override { is_on_ = true; }
  void end_quiet() override { is_on_ = false; }

 private:
  bool is_on_ = false;
};

void Quiet::check(const Commit& commit) {
  if (!is_on_ || commit.is_of("leases.coordination.k8s.io")) return;
  if (commit.is_of("events") && commit.is_delete()) return;
  if (is_heartbeat_commit(commit) || is_end_of_series(commit)) return;
  const char* what = commit.is_delete() ? "deleted" : commit.before ? "changed" : "created";
  report_violation(
      fmt::format("{} was {} at revision {} although the cluster is at rest", commit.name(), what,
                  commit.change.revision),
      commit.change.revision, commit.at);
}

}  // namespace

std::unique_ptr<Checker> make_quiet() {
  return std::make_unique<Quiet>();
}

}  // namespace kubeloop::simulator
