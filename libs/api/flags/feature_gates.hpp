// The feature gates of each release (feature_gates.table), and the value of --feature-gates. All differences between
// releases are gates, also those for which Kubernetes has none. Pure.
#pragma once
#include <bitset>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "libs/base/kubernetes_release.hpp"
#include "libs/base/result.hpp"

namespace kubeloop::api {

class FeatureGates {
 public:
  // The defaults of the release.
  FeatureGates() : FeatureGates(KubernetesRelease()) {}
  explicit FeatureGates(KubernetesRelease release);
  // Takes "A=true,kube:B=false". 400 for an unknown gate, and for a setting that would change answers in a way that is
  // not simulated.
  static Result<FeatureGates> parse(std::string_view settings, KubernetesRelease release);

  // These two abort if no release has the gate. They search the table, so ask once, outside of loops.
  bool is_on(std::string_view gate) const;
  bool exists(std::string_view gate) const;

  KubernetesRelease release() const { return release_; }
  // The metric kubernetes_feature_enabled for every gate, as text.
  std::string metrics() const;

  bool operator==(const FeatureGates&) const = default;

  static constexpr std::size_t kMaxGates = 384;

 private:
  KubernetesRelease release_;
  std::bitset<kMaxGates> on_;  // by line of the table
};

// For CommandOption::checked(): why FeatureGates::parse() fails, or "".
std::string feature_gates_problem(std::string_view settings, KubernetesRelease release);

// Applies the gates to a table of the schema or of roles, and keeps the numbers of its lines.
// - A line that begins with "@GATE " exists only if the gate is on, and one with "@!GATE " only if it is off.
// - A line with the word "gate=GATE" does not exist in a release without that gate, and has the word "disabled" in its
//   place while the gate is off.
// The lines that are indented below a line go with it.
std::string apply_gates(std::string_view table, const FeatureGates& gates);

// feature_gates.table. Defined in a source file that cmake/embed_tables.cmake generates.
using GateTable = std::pair<std::string, std::string>;
const std::vector<GateTable>& embedded_gates();

}  // namespace kubeloop::api
