// Finds the functions that the schema's rules call, by name.
#include "apiserver/kinds/strategies/rule_functions.hpp"

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <string_view>
#include <utility>

namespace kubeloop::apiserver {
namespace {

#define KUBELOOP_ENTRY(name) std::pair{std::string_view(#name), &check_##name},
constexpr std::array kRuleFunctions{KUBELOOP_RULE_FUNCTIONS(KUBELOOP_ENTRY)};
#undef KUBELOOP_ENTRY

api::RuleFunction find_rule_function(std::string_view name) {
  auto found = std::ranges::find(kRuleFunctions, name, [](const auto& one) { return one.first; });
  if (found != kRuleFunctions.end()) return found->second;
  std::fprintf(stderr, "built-in schema: a rule calls the unknown function %.*s\n", static_cast<int>(name.size()),
               name.data());
  std::abort();
}

}  // namespace

std::span<const api::RuleFunction> rule_functions() {
  static const std::vector<api::RuleFunction> functions = [] {
    std::vector<api::RuleFunction> found;
    for (const auto& name : api::Schema::builtin().rule_functions()) found.push_back(find_rule_function(name));
    return found;
  }();
  return functions;
}

}  // namespace kubeloop::apiserver
