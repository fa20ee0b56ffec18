// The environment of a container, in little memory. Most of its variables describe the Services of its namespace, and
// are shared with the other containers there.
#pragma once
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/packed_pairs.hpp"

namespace kubeloop::kubelet_sim {

using Variables = std::map<std::string, std::string, std::less<>>;
using SharedVariables = std::shared_ptr<const Variables>;

class PackedVariables {
 public:
  PackedVariables() = default;
  // `all` hides the variables of the same names in `shared`, which may be null.
  explicit PackedVariables(const Variables& all, SharedVariables shared = nullptr) : shared_(std::move(shared)) {
    std::vector<PackedPairs::Pair> differing;
    for (const auto& [name, value] : all) {
      if (find(name) != value) differing.emplace_back(name, value);
    }
    const PackedPairs packed(std::move(differing));
    own_ = packed;  // a copy has no spare capacity
  }

  std::optional<std::string_view> find(std::string_view name) const {
    if (const auto own = own_.find(name); own || !shared_) return own;
    const auto found = shared_->find(name);
    return found == shared_->end() ? std::nullopt : std::optional<std::string_view>(found->second);
  }
  const SharedVariables& shared() const { return shared_; }
  const PackedPairs& own() const { return own_; }
  Variables unpacked() const {
    Variables all = shared_ ? *shared_ : Variables();
    for (const auto& [name, value] : own_) all[std::string(name)] = value;
    return all;
  }

 private:
  SharedVariables shared_;
  PackedPairs own_;
};

}  // namespace kubeloop::kubelet_sim
