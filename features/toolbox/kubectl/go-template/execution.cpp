// Walks the tree of a template. Errors are thrown as a Refusal, which gets its place at the end.
#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "features/toolbox/kubectl/go-template/syntax.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {
namespace {

constexpr int kMaxExecutionDepth = 200;  // of blocks, parentheses and template calls in each other

// An absent value is accepted as an empty map, as in Go.
void check_argument(char parameter, const Value& value) {
  std::string_view expected;
  if (parameter == 's' && !value.is_string()) expected = "string";
  if (parameter == 'i' && value.type_name() != "int") expected = "int";
  if (parameter == 'b' && !value.scalar().is_boolean()) expected = "bool";
  if (parameter == 'm' && !value.is_map() && !value.is_absent()) expected = "map[string]interface {}";
  if (parameter == 'l' && !value.is_list()) expected = "a list";
  if (!expected.empty()) give_up(fmt::format("wrong type for value; expected {}; got {}", expected, value.type_name()));
}

}  // namespace

// One call of one definition.
class Execution {
 public:
  Execution(Engine& engine, const Template& parsed, const std::string& name, std::string& output)
      : engine_(engine), parsed_(parsed), name_(name), output_(output) {}

  void run(const Value& dot) {
    variables_ = {{"$", dot}};
    try {
      run_nodes(parsed_.definitions.at(name_), dot);
    } catch (const Refusal& refusal) {
      if (refusal.code == kHasPlace) throw;
      const std::string message = with_place(refusal);
      throw Refusal{"error: " + message, kHasPlace, message};
    }
  }

 private:
  enum class Flow { kNext, kBreak, kContinue };

  std::string with_place(const Refusal& refusal) const {
    const std::string_view before = std::string_view(parsed_.source).substr(0, at_.reported);
    const std::size_t column = before.size() - (before.contains('\n') ? before.rfind('\n') + 1 : 0);
    const std::string place = fmt::format("{}:{}:{}", parsed_.name, std::ranges::count(before, '\n') + 1, column);
    if (refusal.code == kTemplateFails) return fmt::format("execution error at ({}): {}", place, refusal.message);
    return fmt::format("template: {}: executing \"{}\" at <{}>: {}", place, name_, source_here(), refusal.message);
  }

  std::string source_here() const { return parsed_.source.substr(at_.begin, at_.end - at_.begin); }

  void write(const std::string& text) {
    engine_.count(text.size());
    output_ += text;
  }

  void descend() {
    if (++engine_.depth_ > kMaxExecutionDepth)
      give_up(fmt::format("exceeded maximum template depth ({})", kMaxExecutionDepth));
  }

  Flow run_nodes(const std::vector<Node>& nodes, const Value& dot) {
    descend();
    engine_.count();
    const std::size_t outer_variables = variables_.size();
    Flow flow = Flow::kNext;
    for (auto node = nodes.begin(); node != nodes.end() && flow == Flow::kNext; ++node) flow = run_node(*node, dot);
    variables_.resize(outer_variables);
    --engine_.depth_;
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
      if (node.pipeline.variables.empty()) write(value.is_null() ? "<no value>" : value.printed());
      return flow;  // its variable stays until the end of the block
    } else if (node.kind == Node::Kind::kTemplate) {
      engine_.run(node.text, value, output_);
    } else if (node.kind == Node::Kind::kRange) {
      if (!run_range(node, value)) flow = run_nodes(node.otherwise, dot);
    } else if (value.is_true()) {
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
    const auto run_body = [&](const auto& key, const Value& element) {
      if (!names.empty()) variable(names.back()) = element;
      if (names.size() > 1) variable(names.front()) = key;
      return run_nodes(node.body, element) != Flow::kBreak;
    };
    std::int64_t index = 0;
    if (all.scalar().is_number_integer() && names.size() < 2) {
      while (index < all.scalar().get<std::int64_t>() && run_body(index, index)) ++index;
      return all.scalar().get<std::int64_t>() > 0;
    }
    if (!all.scalar().is_null()) give_up("range can't iterate over " + all.printed());
    for (const Value& item : all.items()) {
      if (!run_body(index++, item)) break;
    }
    engine_.count(all.members().size());
    const bool has_members = !all.members().empty();
    for (const auto& [name, member] : Map(all.members())) {  // a copy, since the body may change the map
      if (!run_body(name, member)) break;
    }
    return has_members || !all.items().empty();
  }

  Value& variable(const std::string& name) {
    for (auto one = variables_.rbegin(); one != variables_.rend(); ++one) {
      if (one->first == name) return one->second;
    }
    give_up("undefined variable: " + name);
  }

  Value evaluate_pipeline(const Pipeline& pipeline, const Value& dot) {
    Value value;
    for (const auto& command : pipeline.commands) {
      const bool is_first = &command == pipeline.commands.data();
      const Term& first = command.terms.front();
      if (first.kind == Term::Kind::kLiteral && first.literal.is_null()) {
        at_ = first.span;
        give_up("nil is not a command");
      }
      value =
          evaluate_term(first, dot, {std::span(command.terms).subspan(1), is_first ? nullptr : &value, command.span});
      if (value.is_null()) value = {};
    }
    for (const auto& name : pipeline.variables) {
      if (pipeline.is_assignment) {
        variable(name) = value;
      } else {
        variables_.emplace_back(name, value);
      }
    }
    return value;
  }

  // What follows a term in its command.
  struct Arguments {
    std::span<const Term> terms;
    const Value* piped;
    Span command;

    std::size_t size() const { return terms.size() + (piped ? 1 : 0); }
  };

  Value evaluate_term(const Term& term, const Value& dot, const Arguments& arguments) {
    engine_.count();
    const Arguments none{{}, nullptr, term.span};
    Value value = dot;
    if (term.kind == Term::Kind::kVariable) value = variable(term.name);
    if (term.kind == Term::Kind::kLiteral) value = term.literal;
    if (term.kind == Term::Kind::kParentheses) {
      descend();
      value = evaluate_pipeline(term.inner, dot);
      --engine_.depth_;
    }
    at_ = term.span;
    if (term.function && term.fields.empty()) return call(*term.function, {}, dot, arguments);
    if (term.function) value = call(*term.function, {}, dot, none);
    if (term.fields.empty() && arguments.size() > 0) give_up("can't give argument to non-function " + source_here());
    for (const auto& field : term.fields)
      value = field_of(value, field, dot, &field == &term.fields.back() ? arguments : none);
    return value;
  }

  Value field_of(const Value& value, const std::string& name, const Value& dot, const Arguments& arguments) {
    const bool is_named = !value.named_type().empty() && value.named_type() != kStringMap;
    if (const auto* method = is_named ? engine_.find_function(value.type_name() + "." + name) : nullptr)
      return call(*method, {value}, dot, arguments);
    if (arguments.size() > 0) give_up(name + " is not a method but has arguments");
    if (const auto found = value.members().find(name); found != value.members().end()) return found->second;
    if (is_named || (!value.is_map() && !value.is_null()))
      give_up(fmt::format("can't evaluate field {} in type {}", name, is_named ? value.type_name() : "interface {}"));
    if (const auto* method = value.is_map() ? engine_.find_function("map." + name) : nullptr)
      return call(*method, {value}, dot, arguments);
    if (!engine_.options.allows_missing_keys) give_up(fmt::format("map has no entry for key \"{}\"", name));
    if (value.is_absent()) return {};
    if (value.is_null() && engine_.rejects_fields_of_null) give_up("nil pointer evaluating interface {}." + name);
    return value.member(name);
  }

  // `values` has the receiver of a method.
  Value call(const Function& function, List values, const Value& dot, const Arguments& arguments) {
    const bool is_variadic = function.parameters.ends_with('*');
    const std::size_t least = function.parameters.size() - (is_variadic ? 2 : 0);
    const std::size_t count = values.size() + arguments.size();
    if (count < least || (count > least && !is_variadic)) {
      give_up(fmt::format("wrong number of args for {}: want {}{} got {}", function.name,
                          is_variadic ? "at least " : "", least, count));
    }
    std::size_t read_bytes = 0;
    for (std::size_t i = 0; i < arguments.size(); ++i) {
      const Term* term = i < arguments.terms.size() ? &arguments.terms[i] : nullptr;
      Value value = term ? evaluate_term(*term, dot, {{}, nullptr, term->span}) : *arguments.piped;
      if (!function.call && (i + 1 == count || value.is_true() == (function.name == "or"))) return value;
      check_argument(function.parameters[std::min(values.size(), least)], value);
      read_bytes += value.text().size() + value.items().size();
      values.push_back(std::move(value));
    }
    at_ = arguments.command;
    Value result;
    try {
      result = function.call({engine_, std::move(values)});
    } catch (const Refusal& refusal) {
      if (refusal.code == kHasPlace || refusal.code == kTemplateFails) throw;
      give_up(fmt::format("error calling {}: {}", function.name, refusal.message));
    }
    engine_.steps_ += read_bytes / kReadBytesPerStep;
    if (result.is_new())
      engine_.count(result.text().size() + (result.items().size() + result.members().size()) * kElementBytes);
    return result;
  }

  static constexpr std::size_t kReadBytesPerStep = 256;

  Engine& engine_;
  const Template& parsed_;
  const std::string& name_;  // of the definition
  std::string& output_;
  std::vector<std::pair<std::string, Value>> variables_;  // the innermost is last
  Span at_;
};

Json Call::json(std::size_t i) const {
  std::size_t bytes = 0;
  Json result = values[i].to_json(bytes);
  engine.count(bytes);
  return result;
}

// NOLINTNEXTLINE(bugprone-exception-escape): change() lists only maps, for which nothing is thrown
Engine::~Engine() {
  for (const Value& map : changed_) map.changeable_members().clear();
}

void Engine::add(const std::shared_ptr<const Template>& parsed) {
  for (const auto& [name, nodes] : parsed->definitions) {
    if (!are_blank(nodes) || !definers_.contains(name)) definers_[name] = parsed;
  }
}

void Engine::add(const std::string& name, std::string source) {
  add(parse_template(*this, name, std::move(source)));
}

void Engine::run(const std::string& name, const Value& dot, std::string& output) {
  const auto found = definers_.find(name);
  if (found == definers_.end()) give_up(fmt::format("template \"{}\" not defined", name));
  const auto parsed = found->second;
  Execution(*this, *parsed, name, output).run(dot);
}

std::string Engine::run_source(std::string source, const Value& dot) {
  count(source.size());
  const auto parsed = parse_template(*this, "tpl", std::move(source));
  std::optional<decltype(definers_)> before;
  if (parsed->definitions.size() > 1) {
    count(definers_.size() * kElementBytes);
    before = definers_;
    add(parsed);
  }
  std::string output;
  Execution(*this, *parsed, parsed->name, output).run(dot);
  if (before) definers_ = std::move(*before);
  return output;
}

void Engine::count(std::size_t bytes) {
  bytes_ += std::min(bytes, limits.produced_bytes + 1);
  if (++steps_ > limits.steps || bytes_ > limits.produced_bytes)
    give_up("kubeloop: the template takes too many steps or produces too much text");
  options.on_step(bytes);
}

Map& Engine::change(const Value& map) {
  Map& members = map.changeable_members();
  count(kElementBytes);
  changed_.push_back(map);
  return members;
}

Outcome execute(const Template& parsed, const Json& data, const Options& options) {
  Engine engine(options, {});
  engine.add({std::shared_ptr<const Template>(), &parsed});
  Outcome outcome;
  try {
    engine.run(kMainName, Value::from(data), outcome.output);
  } catch (const Refusal& refusal) {
    outcome.error = refusal.message;
  }
  return outcome;
}

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
