// Checker "bound-once": a pod that is bound to a node is never moved to another one.
#include <fmt/core.h>

#include <unordered_map>

#include "clusters/observe/checker.hpp"

namespace kubeloop::simulator {
namespace {

class BoundOnce final : public Checker {
 public:
  std::string_view name() const override { return "bound-once"; }
  std::string_view rule() const override { return "a pod (by uid) is bound to a node once, and stays bound to it"; }
  void check(const Commit& commit) override;

 private:
  struct Bound {
    std::string node;
    apiserver::Revision revision = 0;
  };
  std::unordered_map<std::string, Bound> bound_;  // by uid; only pods that exist
};

void BoundOnce::check(const Commit& commit) {
  if (!commit.is_of("pods")) return;
  const auto& uid = commit.header().uid;
  if (commit.is_delete()) {
    bound_.erase(uid);
    return;
  }
  auto node = commit.field("spec.nodeName");
  auto revision = commit.change.revision;
  auto it = bound_.find(uid);
  if (it == bound_.end()) {
    if (!node.empty()) bound_.emplace(uid, Bound{std::move(node), revision});
    return;
  }
  Bound& bound = it->second;
  if (node == bound.node) return;
  report_violation(fmt::format("{} was bound to {} at revision {}, it was bound to {} at {}", commit.name(),
                               node.empty() ? "no node" : node, revision, bound.node, bound.revision),
                   revision, commit.at);
  bound = Bound{std::move(node), revision};
}

}  // namespace

std::unique_ptr<Checker> make_bound_once() {
  return std::make_unique<BoundOnce>();
}

}  // namespace kubeloop::simulator
