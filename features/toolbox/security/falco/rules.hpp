// Reads Falco's rules files: lists, macros and rules, with overrides and exceptions. Pure.
#pragma once
#include <nlohmann/json.hpp>

#include "features/toolbox/security/falco/condition.hpp"

namespace kubeloop::kubelet_sim::falco {

// The most urgent comes first.
inline constexpr std::array<std::string_view, 8> kPriorities = {"Emergency", "Alert",  "Critical",      "Error",
                                                                "Warning",   "Notice", "Informational", "Debug"};
// Its position in kPriorities. Case does not matter, and "info" counts too.
std::optional<std::size_t> priority_named(std::string_view name);

struct Rule {
  std::string name;
  std::string description;
  Condition condition;
  AlertFormat output;
  std::size_t priority = 0;
  Words tags;
  bool is_enabled = true;
};

struct RulesFile {
  std::string path;
  std::string text;
};

struct RuleSet {
  std::vector<Rule> rules;  // in the order of their first definitions
  Words warnings;
};

// Later files change what earlier ones define. An error begins with "PATH:LINE:".
Parsed<RuleSet> read_rules(const std::vector<RulesFile>& files);

// A scalar of YAML as text, or the scalars of a list.
Words scalars_of(const nlohmann::json& value);

}  // namespace kubeloop::kubelet_sim::falco
