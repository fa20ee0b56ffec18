// The mutation operators: each finds the places at which a script can be made wrong in one way. They work on the script
// as its file has it, with {{variables}}, so that they find the same places with every seed. Pure.
#pragma once
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "features/labs/mutants/script_steps.hpp"

namespace kubeloop::lab {

struct MutationContext {
  std::string_view script;
  std::string_view task;  // with {{variables}} too
  const std::map<std::string, std::string>& variables;
};

struct ScriptEdit {
  std::string_view kind;  // "drop", "restart", "value", "widen" or "damage"
  TextSpan span;
  std::string replacement;
  std::vector<TextSpan> removed = {};  // after `span`: the here-documents of a step that is dropped
};
using ScriptEdits = std::vector<ScriptEdit>;

// step_operators.cpp: leaves out the step, or a part of it: a document, a line, an expression of sed, an operand.
// `is_only_step`: the caller drops what contains it, which would be the same as dropping it.
void drop_parts(const MutationContext& context, const ScriptStep& step, bool is_only_step, ScriptEdits& edits);
// Leaves out one value of `for NAME in VALUE...`.
void drop_loop_values(const ScriptStep& head, ScriptEdits& edits);
// Widens the flags of roles and bindings, and the modes of files. Leaves out what makes a change last, or take effect.
void change_flags(const MutationContext& context, const ScriptStep& step, ScriptEdits& edits);

// value_operators.cpp: changes numbers, names and booleans in the words and the here-document of a stage, and widens
// or narrows its selectors and rules.
void change_values(const MutationContext& context, const ScriptStage& stage, ScriptEdits& edits);
// Leaves out one of the items between the commas of `list`, if there are several.
void drop_list_items(std::string_view script, TextSpan list, ScriptEdits& edits);

// Replaces each {{name}} that is known.
std::string with_values(std::string_view text, const std::map<std::string, std::string>& variables);

}  // namespace kubeloop::lab
