// The labels of all nodes as small numbers, so that plugins can count and compare on thousands of nodes without
// touching a string. Each label key has a column, which is built when a plugin first asks for it. DomainCounts counts
// by label value; NodeMatcher matches node selectors.
#pragma once
#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "scheduler/framework/node_info.hpp"

namespace kubeloop::scheduler {

// The nodes that have the same value of a label form a domain, such as a zone. Domains are numbered from 1.
using Domain = std::uint32_t;
inline constexpr Domain kNoDomain = 0;  // of nodes without the label, and of ghosts

struct LabelColumn {
  std::vector<Domain> domains;     // by NodeInfo::slot
  Domain end = 1;                  // one more than the highest domain
  Domain empty_value = kNoDomain;  // the domain of the value "", if a node has it
};
using LabelColumnPtr = std::shared_ptr<const LabelColumn>;

class NodeLabels {
 public:
  // Forgets all columns. `by_slot` has null for ghosts and for unused slots.
  void reset(std::vector<const NodeInfo*> by_slot);
  LabelColumnPtr column(const std::string& key) const;
  const std::vector<const NodeInfo*>& nodes_by_slot() const { return by_slot_; }

 private:
  // Pods choose the keys. When there are more, the columns are dropped and built again.
  static constexpr std::size_t kMaxColumns = 256;

  std::vector<const NodeInfo*> by_slot_;
  mutable std::map<std::string, LabelColumnPtr> columns_;
};

// A number for each domain of one label, such as the matching pods in each zone.
class DomainCounts {
 public:
  explicit DomainCounts(LabelColumnPtr column) : column_(std::move(column)), counts_(column_->end) {}

  const LabelColumn& column() const { return *column_; }
  Domain domain_of(NodeSlot slot) const { return column_->domains[slot]; }
  std::int64_t& operator[](Domain domain) { return counts_[domain]; }
  std::int64_t operator[](Domain domain) const { return counts_[domain]; }

 private:
  LabelColumnPtr column_;
  std::vector<std::int64_t> counts_;
};

// Matches node selectors with many nodes. It evaluates each requirement once per domain and remembers the answer.
// Valid as long as the nodes do not change.
class NodeMatcher {
 public:
  // Matches every node until require() is called.
  NodeMatcher() = default;
  // Matches the nodes that the pod's nodeSelector and required node affinity allow.
  NodeMatcher(const api::Pod& pod, const NodeLabels& labels);

  // From now on, a node must also match one of these terms.
  void require(const std::vector<api::NodeSelectorTerm>& terms, const NodeLabels& labels);
  bool matches(const NodeInfo& node) const { return selectors_.empty() || matches_selectors(node); }

 private:
  enum class Answer : char { kUnknown, kYes, kNo };
  struct Test {
    api::NodeSelectorTerm part;           // one expression, or the fields of a term
    LabelColumnPtr column;                // null for fields
    mutable std::vector<Answer> answers;  // by domain
    bool passes(const NodeInfo& node) const;
  };
  using Term = std::vector<Test>;      // all must pass
  using Selector = std::vector<Term>;  // one must match

  bool matches_selectors(const NodeInfo& node) const;

  std::vector<Selector> selectors_;  // all must match
};

}  // namespace kubeloop::scheduler
