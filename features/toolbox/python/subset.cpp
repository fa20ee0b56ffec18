// Decides from the syntax tree of a Python program whether all functions and methods that it names are simulated.
#include <set>

#include "features/toolbox/python/library.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

// Any other unknown name is a mistake of the program, and raises NameError when it is reached.
constexpr std::string_view kMissingBuiltins =
    "aiter anext ascii breakpoint callable classmethod compile complex copyright credits delattr dir eval exec "
    "frozenset getattr globals hasattr hash help id issubclass iter license locals memoryview next object property set "
    "setattr slice staticmethod super vars Ellipsis NotImplemented GeneratorExit ExceptionGroup raw_input unicode "
    "xrange";

class SubsetCheck {
 public:
  void collect(const Node& node) {
    using enum Form;
    if (node.form == kImport) {
      require_known(node.text);
      imported_[node.parts[0].text] = node.text;
    }
    if (node.form == kFor || node.form == kHandler || node.form == kWith) bind(node.parts[0]);
    for (std::size_t i = 0; i < node.parts.size(); ++i) {
      if (node.form == kAssign && i + 1 < node.parts.size()) bind(node.parts[i]);
      if (node.form == kFunction && i > 0) bound_.insert(node.parts[i].text);
      collect(node.parts[i]);
    }
  }

  // Returns the full name of what the node stands for, if that is a module or in one.
  std::string check(const Node& node) const {
    const std::string& name = node.text;
    if (node.form == Form::kName && !bound_.contains(name)) {
      if (imported_.contains(name)) return imported_.at(name);
      const bool is_special = name.starts_with("__") || name.ends_with("Error") || name.ends_with("Warning");
      if (is_special || is_among(name, kMissingBuiltins)) require_known(name);
    }
    if (node.form == Form::kNumber && !parse_literal(name)) throw Obstacle{"it uses the number " + name};
    std::string owner;
    for (const Node& part : node.parts) owner = check(part);
    if (node.form != Form::kAttribute) return "";
    if (is_module(owner)) return require_known(owner + "." + name), owner + "." + name;
    if (!is_attribute(name)) throw Obstacle{"it uses ." + name};
    return "";
  }

 private:
  static void require_known(const std::string& name) {
    if (!is_in_library(name)) throw Obstacle{"it uses " + name};
  }
  void bind(const Node& target) {
    if (target.form == Form::kName) bound_.insert(target.text);
    if (target.form == Form::kIndex) return;
    for (const Node& part : target.parts) bind(part);
  }

  std::set<std::string> bound_;
  std::map<std::string, std::string> imported_;
};

}  // namespace

void check_subset(const Node& program) {
  SubsetCheck check;
  check.collect(program);
  check.check(program);
}

}  // namespace kubeloop::kubelet_sim::python
