// Derives wrong solutions from the right ones, for `kubeloop lab lint --mutate`: each mutant is a script with one
// mistake. docs/guides/labs.md lists the kinds. Pure.
#pragma once
#include <map>
#include <set>
#include <string>
#include <vector>

#include "features/labs/lab.hpp"

namespace kubeloop::lab {

inline constexpr std::size_t kMaxTriedMutants = 20;              // of one lab, beside those that it has recorded
inline constexpr std::size_t kMaxMutatedScriptBytes = 32 << 10;  // a longer script has no mutants

struct Mutant {
  // "widen-3fa9c1". It depends on the changed line and the first line of its command, but neither on other lines nor
  // on the seed.
  std::string id;
  std::string file;  // of the right solution
  int line = 0;
  std::string before, after;  // that line; `after` is empty if it is gone
  std::string script;
  bool may_run_on_host = false;  // see host_safety.hpp

  std::string kind() const { return id.substr(0, id.find('-')); }
};

struct MutationInput {
  std::vector<Solution> solutions;  // the right ones, as their files have them: with {{variables}}
  std::string task;                 // the same
  std::map<std::string, std::string> variables;
  std::string damage;  // a command that breaks something beside the task; may be empty
};

// In the order of the scripts. Mutants have the values of the variables. A mistake that several scripts share is made
// only in the first.
std::vector<Mutant> derive_mutants(const MutationInput& input);

// The `recorded` ones and at most `limit` others, in their order. The kinds take turns.
std::vector<Mutant> choose_mutants(std::vector<Mutant> all, const std::set<std::string>& recorded, std::size_t limit);

}  // namespace kubeloop::lab
