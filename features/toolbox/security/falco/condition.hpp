// Falco's conditions and output formats: reads them, and applies them to events. Whatever is not simulated is an error
// that names it, so no rule is silently never true.
#pragma once
#include <expected>
#include <functional>

#include "features/toolbox/security/falco/events.hpp"

namespace kubeloop::kubelet_sim::falco {

template <class T>
using Parsed = std::expected<T, std::string>;

// "proc.name", or "toupper(proc.name)".
struct Field {
  std::string name;
  Words transformers;  // the innermost comes first

  std::optional<std::string> value_in(const Event& event) const;
};

// A tree of comparisons. A macro is a copy of its tree.
struct Condition {
  std::string operation;  // "and", "or", "not", or an operator such as "contains"
  std::vector<Condition> operands;
  Field field;
  Words values;
  std::optional<Field> other_field;  // in place of `values`

  // Uses the CPU time of `payer`.
  bool matches(const Event& event, Process& payer) const;
};

// What the names in a condition stand for.
struct Vocabulary {
  std::function<Parsed<std::string>(const std::string& name)> macro;  // its text; see `leave_macro`
  std::function<void()> leave_macro;                                  // that text has been read
  std::function<Words(const std::string& item)> items;                // those of a list, or else the item itself
  std::function<void(std::string text)> warn;
};
Parsed<Condition> parse_condition(std::string_view text, const Vocabulary& names);

// The `output` of a rule.
struct AlertFormat {
  struct Part {
    std::string text;
    Field field;  // follows the text, unless it has no name
  };
  std::vector<Part> parts;

  std::string text_for(const Event& event) const;
};
Parsed<AlertFormat> parse_output(std::string_view text);

}  // namespace kubeloop::kubelet_sim::falco
