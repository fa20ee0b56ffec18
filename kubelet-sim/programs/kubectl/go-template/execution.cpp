// Walks the tree of a template. Errors are thrown as a Refusal, which execute() catches.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/programs/kubectl/go-template/syntax.hpp"
#include "kubelet-sim/programs/kubectl/go_format.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {
namespace {

constexpr std::size_t kMaxExecutedSteps = 2'000'000;
constexpr std::size_t kMaxProducedBytes = 16 << 20;  // the output, and the results of functions
constexpr int kMaxExecutionDepth = 200;              // of blocks and template calls in each other

// A part of the data, or a value that the template has made. Never a null pointer.
using Value = std::shared_ptr<const Json>;

Value borrowed(const Json& value) {
  return {Value(), &value};
}

Value no_value() {
  static const Json kNull;
  return borrowed(kNull);
}

class Execution {
 public:
  Execution(const Template& parsed, const Options& options) : parsed_(parsed), options_(options) {}

  void run_template(const std::string& name, const Value& dot) {
    const auto found = parsed_.definitions.find(name);
    if (found == parsed_.definitions.end()) give_up(fmt::format("template \"{}\" not defined", name));
    auto outer_variables = std::exchange(variables_, {{"$", dot}});
    std::string outer_name = std::exchange(name_, name);
    run_nodes(found->second, dot);
    variables_ = std::move(outer_variables);
    name_ = std::move(outer_name);
  }

  // With the place at which the execution stands.
  std::string error_text(const std::string& message) const {
    const std::string_view source = parsed_.source, before = source.substr(0, at_.reported);
    const std::size_t column = before.size() - (before.contains('\n') ? before.rfind('\n') + 1 : 0);
    return fmt::format("template: {}:{}:{}: executing \"{}\" at <{}>: {}", kMainName,
                       std::ranges::count(before, '\n') + 1, column, name_,
                       source.substr(at_.begin, at_.end - at_.begin), message);
  }

  std::string output;

 private:
  enum class Flow { kNext, kBreak, kContinue };

  void count_step(std::size_t bytes = 0) {
    bytes_ += bytes;
    if (++steps_ > kMaxExecutedSteps || bytes_ > kMaxProducedBytes)
      give_up("kubeloop: the template takes too many steps or produces too much text");
    options_.on_step(bytes);
  }

  void write(const std::string& text) {
    count_step(text.size());
    output += text;
  }

  Flow run_nodes(const std::vector<Node>& nodes, const Value& dot) {
    if (++depth_ > kMaxExecutionDepth) give_up(fmt::format("exceeded maximum template depth ({})", kMaxExecutionDepth));
    count_step();
    const std::size_t outer_variables = variables_.size();
    Flow flow = Flow::kNext;
    for (auto node = nodes.begin(); node != nodes.end() && flow == Flow::kNext; ++node) flow = run_node(*node, dot);
    variables_.resize(outer_variables);
    --depth_;
    return flow;
  }

  Flow run_node(const Node& node, const Value& dot) {
    if (node.kind == Node::Kind::kBreak) return Flow::kBreak;
    if (node.kind == Node::Kind::kContinue) return Flow::kContinue;
    const std::size_t outer_variables = variables_.size();
    const Value value = evaluate_pipeline(node.pipeline, dot);
    Flow flow = Flow::kNext;
    if (node.kind == Node::Kind::kText) {
      write(node.text);
    } else if (node.kind == Node::Kind::kAction) {
      if (node.pipeline.variables.empty()) write(value->is_null() ? "<no value>" : go_text(*value));
      return flow;  // its variable stays until the end of the block
    } else if (node.kind == Node::Kind::kTemplate) {
      run_template(node.text, value);
    } else if (node.kind == Node::Kind::kRange) {
      if (!run_range(node, value)) flow = run_nodes(node.otherwise, dot);
    } else if (is_true(*value)) {
      flow = run_nodes(node.body, node.kind == Node::Kind::kWith ? value : dot);
    } else {
      flow = run_nodes(node.otherwise, dot);
    }
    variables_.resize(outer_variables);
    return flow;
  }

  // Returns whether there was anything to range over.
  bool run_range(const Node& node, const Value& all) {
    const Words& names = node.pipeline.variables;
    const auto run_body = [&](Json key, const Value& element) {
      if (!names.empty()) variable(names.back()) = element;
      if (names.size() > 1) variable(names.front()) = std::make_shared<Json>(std::move(key));
      return run_nodes(node.body, element) != Flow::kBreak;
    };
    std::int64_t index = 0;
    if (all->is_number_integer() && names.size() < 2) {
      while (index < all->get<std::int64_t>() && run_body(index, std::make_shared<Json>(index))) ++index;
      return all->get<std::int64_t>() > 0;
    }
    if (!all->is_structured() && !all->is_null()) give_up("range can't iterate over " + go_text(*all));
    for (auto element = all->begin(); element != all->end(); ++element, ++index) {
      if (!run_body(all->is_object() ? Json(element.key()) : Json(index), Value(all, &*element))) break;
    }
    return !all->empty();
  }

  Value& variable(const std::string& name) {
    for (auto one = variables_.rbegin(); one != variables_.rend(); ++one) {
      if (one->first == name) return one->second;
    }
    give_up("undefined variable: " + name);
  }

  Value evaluate_pipeline(const Pipeline& pipeline, const Value& dot) {
    Value value;
    for (const auto& command : pipeline.commands) value = evaluate_command(command, dot, value);
    for (const auto& name : pipeline.variables) {
      if (pipeline.is_assignment) {
        variable(name) = value;
      } else {
        variables_.emplace_back(name, value);
      }
    }
    return value ? value : no_value();
  }

  // `piped` is null for the first command of a pipeline.
  Value evaluate_command(const Command& command, const Value& dot, const Value& piped) {
    const Term& first = command.terms.front();
    if (first.kind == Term::Kind::kFunction && first.fields.empty()) return call(command, dot, piped);
    at_ = first.span;
    if (command.terms.size() > 1 || piped) {
      if (!first.fields.empty()) give_up(first.fields.back() + " is not a method but has arguments");
      give_up("can't give argument to non-function " + parsed_.source.substr(at_.begin, at_.end - at_.begin));
    }
    if (first.kind == Term::Kind::kLiteral && first.literal.is_null()) give_up("nil is not a command");
    return evaluate_term(first, dot);
  }

  Value evaluate_term(const Term& term, const Value& dot) {
    count_step();
    Value value = dot;
    if (term.kind == Term::Kind::kVariable) value = variable(term.name);
    if (term.kind == Term::Kind::kLiteral) value = borrowed(term.literal);
    if (term.kind == Term::Kind::kParentheses) value = evaluate_pipeline(term.inner, dot);
    if (term.kind == Term::Kind::kFunction) value = call({{term}, term.span}, dot, nullptr);
    at_ = term.span;
    for (const auto& field : term.fields) value = field_of(value, field);
    return value;
  }

  Value field_of(const Value& value, const std::string& name) const {
    if (!value->is_object() && !value->is_null())
      give_up(fmt::format("can't evaluate field {} in type interface {{}}", name));
    if (const auto found = value->find(name); found != value->end()) return {value, &*found};
    if (!options_.allows_missing_keys) give_up(fmt::format("map has no entry for key \"{}\"", name));
    return no_value();
  }

  Value call(const Command& command, const Value& dot, const Value& piped) {
    const Function& function = *find_function(command.terms.front().name);
    const std::size_t count = command.terms.size() - (piped ? 0 : 1);
    at_ = command.terms.front().span;
    if (count < function.least_arguments || (count > function.least_arguments && !function.is_variadic)) {
      give_up(fmt::format("wrong number of args for {}: want {}{} got {}", function.name,
                          function.is_variadic ? "at least " : "", function.least_arguments, count));
    }
    const bool is_logical = function.name == "and" || function.name == "or";
    std::vector<Value> values;
    for (std::size_t i = 1; i <= count; ++i) {
      values.push_back(i < command.terms.size() ? evaluate_term(command.terms[i], dot) : piped);
      if (is_logical && (i == count || is_true(*values.back()) == (function.name == "or"))) return values.back();
    }
    at_ = command.span;
    Value result;
    try {
      result = function.call ? result_of(function, values) : indexed(values);
    } catch (const Refusal& refusal) {
      give_up(fmt::format("error calling {}: {}", function.name, refusal.message));
    }
    return result;
  }

  Value result_of(const Function& function, const std::vector<Value>& values) {
    Arguments arguments;
    for (const auto& value : values) arguments.push_back(value.get());
    Value result = std::make_shared<Json>(function.call(arguments));
    count_step(result->is_string() || result->is_array() ? go_text(*result).size() : 0);
    return result;
  }

  // Copies nothing, unlike the other functions.
  static Value indexed(const std::vector<Value>& values) {
    Value item = values.front();
    if (item->is_null()) give_up("index of untyped nil");
    for (std::size_t i = 1; i < values.size(); ++i) {
      if (!item->is_string()) {
        item = Value(item, &element_at(*item, *values[i]));
        continue;
      }
      const auto& text = item->get_ref<const std::string&>();
      if (!values[i]->is_number_integer() || values[i]->get<std::size_t>() >= text.size())
        give_up("index out of range: " + go_text(*values[i]));
      item = std::make_shared<Json>(static_cast<unsigned char>(text[values[i]->get<std::size_t>()]));
    }
    return item;
  }

  const Template& parsed_;
  const Options& options_;
  std::vector<std::pair<std::string, Value>> variables_;  // the innermost is last
  std::string name_ = kMainName;                          // of the template that runs
  Span at_;
  std::size_t steps_ = 0, bytes_ = 0;
  int depth_ = 0;
};

}  // namespace

Outcome execute(const Template& parsed, const Json& data, const Options& options) {
  Execution execution(parsed, options);
  std::string error;
  try {
    execution.run_template(kMainName, borrowed(data));
  } catch (const Refusal& refusal) {
    error = execution.error_text(refusal.message);
  }
  return {std::move(execution.output), error};
}

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
