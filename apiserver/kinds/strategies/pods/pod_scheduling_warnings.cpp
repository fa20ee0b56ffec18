// Finds probable mistakes in how a pod chooses its node: deprecated labels, invalid values and absent selectors.
#include <fmt/format.h>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"

namespace kubeloop::apiserver {
namespace {

void warn_of_no_selector(const Json& term, const std::string& path, Warnings& out) {
  if (!member(term, "labelSelector").is_null()) return;
  out.push_back(path + ".labelSelector: a null labelSelector results in matching no pod");
}

// The values of a preferred term need not be valid labels, but then they match no node.
void warn_of_preferred_values(const Json& term, const std::string& path, Warnings& out) {
  const Json& expressions = member(term, "matchExpressions");
  for (std::size_t i = 0; i < expressions.size(); ++i) {
    const Json& values = member(expressions[i], "values");
    for (std::size_t j = 0; j < values.size(); ++j) {
      const auto& value = values[j].get_ref<const std::string&>();
      for (const auto& why : api::check_label_value(value)) {
        out.push_back(fmt::format("{}.matchExpressions[{}].values[{}]: {} is invalid, {}", path, i, j, value, why));
      }
    }
  }
}

void warn_of_node_affinity(const Json& affinity, const std::string& path, Warnings& out) {
  warn_of_node_selector(member(affinity, kRequiredTerms), path + kRequiredTerms, out);
  const Json& preferred = member(affinity, kPreferredTerms);
  for (std::size_t i = 0; i < preferred.size(); ++i) {
    const auto at = indexed(path + kPreferredTerms, i) + ".preference";
    warn_of_node_term(member(preferred[i], "preference"), at, out);
    warn_of_preferred_values(member(preferred[i], "preference"), at, out);
  }
}

void warn_of_affinity(const Json& affinity, const std::string& path, Warnings& out) {
  for (const std::string when : {"required", "preferred"}) {
    const std::string list = when + "DuringSchedulingIgnoredDuringExecution";
    const std::string inside = when == "preferred" ? ".podAffinityTerm" : "";
    const Json& terms = member(affinity, list);
    for (std::size_t i = 0; i < terms.size(); ++i) {
      const Json& term = inside.empty() ? terms[i] : member(terms[i], "podAffinityTerm");
      warn_of_no_selector(term, indexed(path + "." + list, i) + inside, out);
    }
  }
}

}  // namespace

void warn_of_node_labels(const Json& spec, const std::string& path, Warnings& out) {
  for (const auto& [label, value] : member(spec, "nodeSelector").items()) {
    auto why = deprecation_of_label(label);
    if (!why.empty()) out.push_back(fmt::format("{}.nodeSelector[{}]: {}", path, label, why));
  }
  const Json& affinity = member(member(spec, "affinity"), "nodeAffinity");
  if (!affinity.is_null()) warn_of_node_affinity(affinity, path + ".affinity.nodeAffinity.", out);
  const auto& spreads = member(spec, "topologySpreadConstraints");
  for (std::size_t i = 0; i < spreads.size(); ++i) {
    const auto at = indexed(path + ".topologySpreadConstraints", i);
    const auto key = text_at(spreads[i], "topologyKey"), why = deprecation_of_label(key);
    if (!why.empty()) out.push_back(fmt::format("{}.topologyKey: {} is {}", at, key, why));
    warn_of_no_selector(spreads[i], at, out);
  }
}

void warn_of_pod_affinities(const Json& spec, const std::string& path, Warnings& out) {
  const auto& affinity = member(spec, "affinity");
  if (affinity.is_null()) return;
  warn_of_affinity(member(affinity, "podAffinity"), path + ".affinity.podAffinity", out);
  warn_of_affinity(member(affinity, "podAntiAffinity"), path + ".affinity.podAntiAffinity", out);
}

}  // namespace kubeloop::apiserver
