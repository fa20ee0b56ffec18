// The macros: has, all, exists, exists_one, map, filter, their forms with two variables, transformList, transformMap,
// transformMapEntry, optMap, optFlatMap, sortBy and cel.bind.
#pragma once
#include <cstddef>

#include "libs/cel/syntax/expression.hpp"

namespace kubeloop::cel {

// optMap has its receiver twice, so a chain of them grows exponentially. This many nodes may be copied in all.
inline constexpr std::size_t kMaxCopiedNodes = 20'000;

class MacroExpander {
 public:
  MacroExpander(Diagnostics& diagnostics, bool has_bind) : diagnostics_(diagnostics), has_bind_(has_bind) {}

  // The expansion of a call that is a macro; any other call as it is.
  Expression expanded(Expression call);

 private:
  Expression refuse(const Expression& part, std::string message);
  Expression expand_loop(Expression call, std::size_t variable_count);
  Expression expand_optional_map(Expression call);
  Expression expand_sort_by(Expression call);

  Diagnostics& diagnostics_;
  bool has_bind_;
  std::size_t copied_nodes_ = 0;
};

}  // namespace kubeloop::cel
