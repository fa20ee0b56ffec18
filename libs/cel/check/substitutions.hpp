// What the type checker has found out about type variables, such as the type of the items of `[]`. Source:
// checker/types.go of cel-go.
#pragma once
#include <cstddef>
#include <span>
#include <unordered_map>
#include <utility>
#include <vector>

#include "libs/cel/type.hpp"

namespace kubeloop::cel {

// A short expression can have a type of exponential size. This unwinds the checker when it visits more than
// kMaxTypeSteps parts of types, or goes deeper into one than kMaxTypeDepth.
struct TypesTooComplex {};
inline constexpr std::size_t kMaxTypeSteps = 2'000'000;
inline constexpr std::size_t kMaxTypeDepth = 600;

class Substitutions {
 public:
  // From the parameters of an overload to their variables in one call.
  using Renaming = std::vector<std::pair<std::string_view, TypePtr>>;

  TypePtr fresh_variable();
  // The type with a fresh variable for each parameter that `renaming` does not have yet.
  TypePtr instantiated(const TypePtr& type, Renaming& renaming);

  // Whether the types fit each other. Only then are variables bound.
  bool unify(const TypePtr& a, const TypePtr& b);
  bool unify_all(std::span<const TypePtr> a, std::span<const TypePtr> b);
  // Of two types that fit each other, the one that says less.
  const TypePtr& more_general(const TypePtr& a, const TypePtr& b);

  // With what is known in place of the variables. finished() puts dyn for the rest.
  TypePtr resolved(const TypePtr& type) { return substituted(type, false); }
  TypePtr finished(const TypePtr& type) { return substituted(type, true); }

 private:
  class Visit;

  TypePtr substituted(const TypePtr& type, bool is_final);
  bool fits(const TypePtr& a, const TypePtr& b);
  bool fits_variable(const TypePtr& type, const TypePtr& variable);
  bool is_at_most_as_specific(const Type& a, const Type& b);
  bool occurs(const Type& variable, const Type& type);
  TypePtr binding_of(const Type& type) const;
  void bind(const Type& variable, TypePtr type);

  std::vector<TypePtr> variables_;
  std::unordered_map<const Type*, TypePtr> bindings_;
  std::vector<std::pair<const Type*, TypePtr>> undo_;  // of the unification under way
  std::size_t steps_ = 0;
  std::size_t depth_ = 0;
};

}  // namespace kubeloop::cel
