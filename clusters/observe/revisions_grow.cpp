// Checker "revisions-grow": revisions have no gaps, and each commit names the correct revision that it replaces.
// In etcd a revision may change several objects, or none.
#include <fmt/core.h>

#include "clusters/observe/checker.hpp"

namespace kubeloop::simulator {
namespace {

class RevisionsGrow final : public Checker {
 public:
  explicit RevisionsGrow(bool has_etcd) : has_etcd_(has_etcd) {}
  std::string_view name() const override { return "revisions-grow"; }
  std::string_view rule() const override {
    return "each commit has the next revision, names the revision of its key that it replaces, and keeps the revision "
           "that created the key";
  }
  void check(const Commit& commit) override;

 private:
  bool has_etcd_;
  apiserver::Revision last_ = 0;
};

void RevisionsGrow::check(const Commit& commit) {
  const auto& change = commit.change;
  auto last = last_;
  last_ = std::max(last_, change.revision);
  if (change.revision < last || (change.revision == last && !has_etcd_)) {
    report_violation(
        fmt::format("{} was committed at revision {} after revision {}", commit.name(), change.revision, last),
        change.revision, commit.at);
  } else if (!has_etcd_ && last != 0 && change.revision != last + 1) {
    report_violation(
        fmt::format("{} was committed at revision {}, the one before was {}", commit.name(), change.revision, last),
        change.revision, commit.at);
  }
  auto revision_before = commit.before ? commit.before->revision : 0;
  if (change.previous != revision_before) {
    report_violation(fmt::format("revision {} of {} says it replaces {}, the key was at {}", change.revision,
                                 commit.name(), change.previous, revision_before),
                     change.revision, commit.at);
  }
  if (commit.is_delete() && !commit.before) {
    report_violation(fmt::format("revision {} deletes {}, which did not exist", change.revision, commit.name()),
                     change.revision, commit.at);
    return;
  }
  auto created = commit.before ? commit.before->create_revision : change.revision;
  if (change.create_revision != created) {
    report_violation(fmt::format("revision {} of {} says it was created at {}, it was at {}", change.revision,
                                 commit.name(), change.create_revision, created),
                     change.revision, commit.at);
  }
}

}  // namespace

std::unique_ptr<Checker> make_revisions_grow(bool has_etcd) {
  return std::make_unique<RevisionsGrow>(has_etcd);
}

}  // namespace kubeloop::simulator
