// Checker "phases-never-go-back": the phases of pods and namespaces only move forward, the restart counts of containers
// never decrease, and a finished Job stays finished.
#include <fmt/core.h>

#include "clusters/observe/checker.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/views/meta.hpp"

namespace kubeloop::simulator {

struct ContainerRestarts {
  std::string name;
  std::int64_t restartCount = 0;
};
BOOST_DESCRIBE_STRUCT(ContainerRestarts, (), (name, restartCount))

namespace {

// Returns -1 for Unknown, which says nothing about progress.
int rank_of(const std::string& phase) {
  if (phase.empty() || phase == "Pending") return 0;
  if (phase == "Running") return 1;
  return phase == "Succeeded" || phase == "Failed" ? 2 : -1;
}

template <class T>
std::vector<T> read_list(std::string_view text) {
  if (text.empty()) return {};
  return api::decode_view<std::vector<T>>(text).value_or(std::vector<T>());
}

class PhasesForward final : public Checker {
 public:
  std::string_view name() const override { return "phases-never-go-back"; }
  std::string_view rule() const override {
    return "a pod goes from Pending to Running to Succeeded or Failed and stays there; its restart counts never "
           "decrease; a Terminating namespace stays Terminating; a Job's Complete and Failed conditions are final";
  }
  void check(const Commit& commit) override;

 private:
  void check_pod(const Commit& commit);
  void check_restarts(const Commit& commit, std::string_view list);
  void check_job(const Commit& commit);
};

void PhasesForward::check(const Commit& commit) {
  if (commit.is_delete() || !commit.before || commit.before->header->uid != commit.header().uid) return;
  if (commit.is_of("pods")) {
    check_pod(commit);
  } else if (commit.is_of("jobs.batch")) {
    check_job(commit);
  } else if (commit.is_of("namespaces")) {
    auto phase = commit.field("status.phase");
    if (commit.field_before("status.phase") != "Terminating" || phase == "Terminating") return;
    report_violation(
        fmt::format("{} went from Terminating to {} at revision {}", commit.name(), phase, commit.change.revision),
        commit.change.revision, commit.at);
  }
}

void PhasesForward::check_pod(const Commit& commit) {
  auto before = commit.field_before("status.phase");
  auto now = commit.field("status.phase");
  bool goes_back = rank_of(now) >= 0 && rank_of(now) < rank_of(before);
  // A pod that restarts all its containers is Pending while its init containers run again.
  if (goes_back && before == "Running") goes_back = !commit.part("status").contains("\"AllContainersRestarting\"");
  bool changes_final_phase = rank_of(before) == 2 && now != before;
  if (goes_back || changes_final_phase) {
    report_violation(
        fmt::format("{} went from {} to {} at revision {}", commit.name(), before, now, commit.change.revision),
        commit.change.revision, commit.at);
  }
  check_restarts(commit, "containerStatuses");
  check_restarts(commit, "initContainerStatuses");
}

void PhasesForward::check_restarts(const Commit& commit, std::string_view list) {
  auto text_before = client::find_member(commit.part_before("status"), list);
  auto text = client::find_member(commit.part("status"), list);
  if (text_before.empty() || text.empty() || text == text_before) return;
  auto now = read_list<ContainerRestarts>(text);
  for (const auto& earlier : read_list<ContainerRestarts>(text_before)) {
    for (const auto& container : now) {
      if (container.name != earlier.name || container.restartCount >= earlier.restartCount) continue;
      report_violation(
          fmt::format("the restart count of container {} of {} fell from {} to {} at revision {}", earlier.name,
                      commit.name(), earlier.restartCount, container.restartCount, commit.change.revision),
          commit.change.revision, commit.at);
    }
  }
}

void PhasesForward::check_job(const Commit& commit) {
  auto text_before = client::find_member(commit.part_before("status"), "conditions");
  auto text = client::find_member(commit.part("status"), "conditions");
  if (text_before.empty() || text == text_before) return;
  auto now = read_list<api::Condition>(text);
  for (const auto& earlier : read_list<api::Condition>(text_before)) {
    bool is_end = (earlier.type == "Complete" || earlier.type == "Failed") && earlier.status == "True";
    auto* still = api::find_condition(now, earlier.type);
    if (!is_end || (still && still->status == "True")) continue;
    report_violation(
        fmt::format("{} was {} and no longer is at revision {}", commit.name(), earlier.type, commit.change.revision),
        commit.change.revision, commit.at);
  }
}

}  // namespace

std::unique_ptr<Checker> make_phases_forward() {
  return std::make_unique<PhasesForward>();
}

}  // namespace kubeloop::simulator
