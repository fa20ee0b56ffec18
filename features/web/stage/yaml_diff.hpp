// Shows what a write has changed, as a diff of YAML. Pure.
#pragma once
#include <cstddef>
#include <nlohmann/json_fwd.hpp>
#include <string>

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxDiffLines = 120;
inline constexpr std::size_t kMaxDiffLineBytes = 300;

// Each line begins with "+", "-" or " "; a line "..." stands for some that are left out. Of the fields that have not
// changed, it keeps only those that say where a change is. `before` is null for a new object. Neither resourceVersion
// nor managedFields count.
std::string yaml_diff(nlohmann::json before, nlohmann::json after);

}  // namespace kubeloop::simulator
