// Executes the statements of a Python program, and reports how it ends.
#include <fmt/format.h>

#include "features/toolbox/python/library.hpp"
#include "features/toolbox/python/python.hpp"

namespace kubeloop::kubelet_sim {

PythonOutcome run_python(Shell& shell, std::string_view code, const Words& arguments) {
  constexpr std::size_t kNodeBytes = 200;  // of tokens and tree, for each byte of the code
  PythonOutcome outcome;
  Allocation tree(shell.container().memory());
  try {
    if (code.size() > python::kMaxCodeBytes) throw python::Obstacle{"it is too long"};
    if (!tree.resize(code.size() * kNodeBytes)) shell.process().run_out_of_memory();
    shell.scan(code.size() * 100);
    const python::Node program = python::parse_program(code);
    python::check_subset(program);
    outcome.has_begun = true;
    outcome.exit_code = python::Machine(shell, arguments).run(program);
  } catch (const python::Obstacle& obstacle) {
    outcome.obstacle = obstacle.reason.substr(0, kMaxGuessBytes / 3);
  }
  return outcome;
}

namespace python {

Machine::Machine(Shell& own, const Words& arguments) : shell(own) {
  globals_ = make(Type::kScope, "", {Value()});
  argv = make(Type::kList);
  for (const auto& word : arguments) append(argv, str(word));
  environment = make(Type::kDict);
  for (const auto& [name, one] : shell.scope().variables) {
    if (one.is_exported) set_item(environment, str(name), str(one.value));
  }
}

int Machine::run(const Node& program) {
  const auto error = error_of([&] { execute(program, globals_); });
  int code = error ? 1 : 0;
  if (error) error_of([&] { code = report(*error); });
  return code;
}

int Machine::report(const Value& error) {
  if (error->text == "SystemExit") {
    const Value code = error->items.empty() ? Value() : error->items[0];
    return code.is_none() || code.is_whole() ? static_cast<int>(code.whole & 0xff) : shell.fail(shown(code));
  }
  const std::string message = shown(error), program = argv->items.empty() ? "" : shown(argv->items[0]);
  return shell.fail(fmt::format("Traceback (most recent call last):\n  File \"{}\", line {}\n{}{}{}",
                                program == "-c"      ? "<string>"
                                : program.size() < 2 ? "<stdin>"
                                                     : program,
                                line_, error->text, message.empty() ? "" : ": ", message));
}

std::optional<Value> Machine::error_of(const std::function<void()>& work) {
  Value error;
  try {
    work();
    return std::nullopt;
  } catch (const Raised& raised) {
    error = raised.error;
  }
  shown_.clear();
  shell.process().work(kCommandCost * 10);
  return error;
}

Machine::Flow Machine::execute(const Node& node, const Value& scope) {
  using enum Form;
  if (node.form == kBlock) {
    for (const Node& part : node.parts) {
      if (const Flow flow = execute(part, scope); flow != Flow::kNext) return flow;
    }
    return Flow::kNext;
  }
  if (node.form == kNothing) return Flow::kNext;
  const NestingLevel level = descend();
  line_ = node.line;
  if (node.form == kWhile || node.form == kFor) return execute_loop(node, scope);
  if (node.form == kTry) return execute_try(node, scope);
  if (node.form == kWith) return execute_with(node, scope);
  if (node.form == kBreak || node.form == kContinue) return node.form == kBreak ? Flow::kBreak : Flow::kContinue;
  if (node.form == kReturn) return returned_ = evaluate(node.parts[0], scope), Flow::kReturn;
  if (node.form != kIf) return execute_simple(node, scope), Flow::kNext;
  for (std::size_t i = 0; i < node.parts.size(); i += 2) {
    if (is_true(evaluate(node.parts[i], scope))) return execute(node.parts[i + 1], scope);
  }
  return Flow::kNext;
}

void Machine::execute_simple(const Node& node, const Value& scope) {
  using enum Form;
  if (node.form == kUpdate) return update(node, scope);
  if (node.form == kDelete) return remove(node.parts[0], scope);
  if (node.form == kGlobal) return bind("global " + node.text, Value(), scope);
  if (node.form == kImport) return assign(node.parts[0], *library_value(*this, node.text), scope);
  if (node.form == kAssert) {
    if (is_true(evaluate(node.parts[0], scope))) return;
    Value error = make(Type::kError, "AssertionError");
    if (node.parts[1].is_given()) error->items.push_back(evaluate(node.parts[1], scope));
    throw Raised{std::move(error)};
  }
  Value value = evaluate(node.form == kAssign || node.form == kRaise ? node.parts.back() : node, scope);
  for (std::size_t i = 0; node.form == kAssign && i + 1 < node.parts.size(); ++i) assign(node.parts[i], value, scope);
  if (node.form != kRaise) return;
  if (!node.parts[0].is_given()) {
    if (handled_.is_none()) raise("RuntimeError", "No active exception to reraise");
    value = handled_;
  }
  if (value.type == Type::kNative && is_error_class(value->text)) value = make(Type::kError, value->text);
  if (value.type != Type::kError) raise("TypeError", "exceptions must derive from BaseException");
  throw Raised{std::move(value)};
}

Machine::Flow Machine::execute_loop(const Node& node, const Value& scope) {
  Flow flow = Flow::kNext;
  auto round = [&] {
    flow = execute(node.parts[node.parts.size() - 2], scope);
    return flow == Flow::kNext || flow == Flow::kContinue;
  };
  if (node.form == Form::kFor) {
    for_each(evaluate(node.parts[1], scope),
             [&](const Value& one) { return assign(node.parts[0], one, scope), round(); });
  } else {
    while (shell.take_step(), is_true(evaluate(node.parts[0], scope)) && round()) {
    }
  }
  if (flow == Flow::kBreak) return Flow::kNext;
  return flow == Flow::kReturn ? flow : execute(node.parts.back(), scope);
}

Machine::Flow Machine::execute_try(const Node& node, const Value& scope) {
  const NestingLevel level = descend();
  Flow flow = Flow::kNext;
  const Value outer = handled_;
  auto error = error_of([&] { flow = execute(node.parts[0], scope); });
  error = error_of([&] {
    if (error) {
      flow = execute_handlers(node, scope, *error);
    } else if (flow == Flow::kNext) {
      flow = execute(node.parts[1], scope);
    }
  });
  handled_ = outer;
  const Value result = returned_;
  const int line = line_;
  if (const Flow last = execute(node.parts[2], scope); last != Flow::kNext) return last;
  returned_ = result;
  line_ = line;
  if (error) throw Raised{*error};
  return flow;
}

Machine::Flow Machine::execute_handlers(const Node& node, const Value& scope, const Value& error) {
  for (const Node& handler : std::span(node.parts).subspan(3)) {
    if (handler.parts[1].is_given() && !is_instance(*this, error, evaluate(handler.parts[1], scope))) continue;
    assign(handler.parts[0], error, scope);
    handled_ = error;
    return execute(handler.parts[2], scope);
  }
  throw Raised{error};
}

Machine::Flow Machine::execute_with(const Node& node, const Value& scope) {
  const Value file = evaluate(node.parts[1], scope);
  if (file.type != Type::kFile)
    raise("TypeError", fmt::format("'{}' object does not support the context manager protocol", type_name(file)));
  assign(node.parts[0], file, scope);
  Flow flow = Flow::kNext;
  const auto error = error_of([&] { flow = execute(node.parts[2], scope); });
  file->stream = nullptr;
  if (error) throw Raised{*error};
  return flow;
}

const Value& Machine::home_of(const std::string& name, const Value& scope) const {
  return scope.object == globals_.object || scope->index.contains("global " + name) ? globals_ : scope;
}

void Machine::bind(const std::string& name, const Value& value, const Value& scope) {
  constexpr Whole kEntryBytes = 80;
  shell.scan(10 + name.size());
  const auto [entry, is_new] = scope->index.try_emplace(name, scope->items.size());
  if (is_new) {
    scope->items.emplace_back();
    scope->index_bytes += kEntryBytes + std::ssize(name);
  }
  scope->items[entry->second] = value;
  count(scope);
}

void Machine::assign(const Node& target, const Value& value, const Value& scope) {
  if (!target.is_given()) return;
  if (target.form == Form::kName) return bind(target.text, value, home_of(target.text, scope));
  if (target.form == Form::kIndex) {
    const Value owner = evaluate(target.parts[0], scope);
    return set_item(owner, evaluate(target.parts[1], scope), value);
  }
  const NestingLevel level = descend();
  if (!value.object) raise("TypeError", fmt::format("cannot unpack non-iterable {} object", type_name(value)));
  const Value all = list_of(value);
  const std::size_t wanted = target.parts.size(), got = all->items.size();
  if (got > wanted) {
    const bool is_counted =
        value.type == Type::kTuple || value.type == Type::kDict || (value.type == Type::kList && value->text.empty());
    raise("ValueError", fmt::format("too many values to unpack (expected {}{})", wanted,
                                    is_counted ? fmt::format(", got {}", got) : ""));
  }
  if (got < wanted) raise("ValueError", fmt::format("not enough values to unpack (expected {}, got {})", wanted, got));
  for (std::size_t i = 0; i < wanted; ++i) assign(target.parts[i], all->items[i], scope);
}

void Machine::update(const Node& node, const Value& scope) {
  const Node& target = node.parts[0];
  const bool is_name = target.form == Form::kName;
  if (is_name && scope.object != globals_.object && !home_of(target.text, scope)->index.contains(target.text)) {
    raise("UnboundLocalError",
          fmt::format("cannot access local variable '{}' where it is not associated with a value", target.text));
  }
  const Value owner = is_name ? Value() : evaluate(target.parts[0], scope);
  const Value key = is_name ? Value() : evaluate(target.parts[1], scope);
  Value value = is_name ? variable(target.text, scope) : item(owner, key);
  const Value operand = evaluate(node.parts[1], scope);
  if (node.text == "+" && (value.type == Type::kList || value.type == Type::kByteArray)) {
    call(attribute_of(*this, value, "extend"), make(Type::kTuple, "", {operand}));
  } else {
    value = calculate(node.text, value, operand);
  }
  is_name ? assign(target, value, scope) : set_item(owner, key, value);
}

void Machine::remove(const Node& target, const Value& scope) {
  if (target.form == Form::kIndex) {
    const Value owner = evaluate(target.parts[0], scope);
    return remove_item(owner, evaluate(target.parts[1], scope));
  }
  for (const Node& part : target.parts) remove(part, scope);
  if (target.form != Form::kName) return;
  variable(target.text, scope);
  assign(target, Value(), scope);
  home_of(target.text, scope)->index.erase(target.text);
}

}  // namespace python
}  // namespace kubeloop::kubelet_sim
