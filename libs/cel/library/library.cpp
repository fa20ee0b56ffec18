// Collects the overloads of all libraries. Source of the selection: environment/base.go of k8s.io/apiserver/pkg/cel.
#include "libs/cel/library/library.hpp"

namespace kubeloop::cel {

void Library::function(std::string name, std::vector<TypePtr> parameters, TypePtr result, Run run, const Costs& costs) {
  overloads_.push_back({.function = std::move(name),
                        .parameters = std::move(parameters),
                        .result = std::move(result),
                        .run = run,
                        .estimate = costs.estimate,
                        .count = costs.count,
                        .is_counted_only_if_resolved = costs.is_counted_only_if_resolved});
}

void Library::member(std::string name, std::vector<TypePtr> parameters, TypePtr result, Run run, const Costs& costs) {
  function(std::move(name), std::move(parameters), std::move(result), run, costs);
  last().is_member = true;
}

std::vector<Overload> standard_overloads() {
  Library library;
  for (const auto declare : {declare_operators, declare_conversions, declare_time, declare_optionals, declare_lists,
                             declare_strings, declare_string_format, declare_regex, declare_sets, declare_urls,
                             declare_quantities, declare_addresses, declare_named_formats, declare_semver}) {
    declare(library);
  }
  return library.take();
}

std::vector<TypePtr> ordered_types() {
  return {int_type(),      uint_type(),      double_type(), bool_type(),
          duration_type(), timestamp_type(), string_type(), bytes_type()};
}

Value string_list(const std::vector<std::string>& texts) {
  std::vector<Value> items;
  items.reserve(texts.size());
  for (const std::string& text : texts) items.push_back(Value::string(text));
  return Value::list(std::move(items));
}

}  // namespace kubeloop::cel
