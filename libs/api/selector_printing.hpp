// A label selector as Go prints the struct, which some messages and columns of Kubernetes show. Pure.
#pragma once
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "libs/api/views/meta.hpp"

namespace kubeloop::api {

inline std::string go_printed_selector(const SelectorSpec& selector) {
  std::string labels, expressions;
  for (const auto& [key, value] : selector.matchLabels) labels += fmt::format("{}: {},", key, value);
  for (const auto& one : selector.matchExpressions) {
    expressions += fmt::format("LabelSelectorRequirement{{Key:{},Operator:{},Values:[{}],}},", one.key, one.operator_,
                               fmt::join(one.values, " "));
  }
  return fmt::format(
      "&LabelSelector{{MatchLabels:map[string]string{{{}}},MatchExpressions:[]LabelSelectorRequirement{{{}}},}}",
      labels, expressions);
}

}  // namespace kubeloop::api
