// Finds the modules, functions, methods and error classes of Python by their names, and passes arguments to them.
#include "features/toolbox/python/library.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::python {
namespace {

// Each class with those that derive from it.
constexpr std::pair<std::string_view, std::string_view> kErrorClasses[] = {
    {"", "BaseException"},
    {"BaseException", "Exception SystemExit KeyboardInterrupt"},
    {"Exception",
     "ArithmeticError AssertionError AttributeError EOFError ImportError LookupError MemoryError NameError OSError "
     "RuntimeError StopIteration TypeError ValueError"},
    {"ArithmeticError", "OverflowError ZeroDivisionError"},
    {"LookupError", "IndexError KeyError"},
    {"NameError", "UnboundLocalError"},
    {"OSError",
     "ConnectionError FileExistsError FileNotFoundError IsADirectoryError NotADirectoryError PermissionError "
     "TimeoutError"},
    {"RuntimeError", "NotImplementedError RecursionError"}};

std::optional<std::string_view> base_class(std::string_view name) {
  for (const auto& [base, derived] : kErrorClasses) {
    if (is_among(name, derived)) return base;
  }
  return std::nullopt;
}

const Native* find_native(std::string_view name) {
  static const auto kAll = [] {
    std::map<std::string_view, const Native*> all;
    for (const auto table : {builtin_functions(), method_functions(), module_functions()}) {
      for (const Native& one : table) all[one.name] = &one;
    }
    return all;
  }();
  const auto found = kAll.find(name);
  return found == kAll.end() ? nullptr : found->second;
}

void pass_arguments(Call& call, const Native& native, std::span<const Value> arguments, const Keywords& keywords) {
  call.keywords = keywords;
  for (std::string_view name : split(native.parameters, ' ')) {
    if (name == "*") call.rest = std::exchange(arguments, {});
    if (name.empty() || name[0] == '*') continue;
    const bool is_optional = name.ends_with('?');
    name.remove_suffix(is_optional ? 1 : 0);
    const auto named = std::ranges::find(call.keywords, name, &Keywords::value_type::first);
    if (!arguments.empty()) {
      call.values.push_back(std::exchange(arguments, arguments.subspan(1))[0]);
    } else if (named != call.keywords.end()) {
      call.values.push_back(named->second);
      call.keywords.erase(named);
    } else if (is_optional) {
      call.values.emplace_back();
    } else {
      call.machine.raise("TypeError", fmt::format("{}() missing required argument '{}'", native.name, name));
    }
  }
  if (!arguments.empty() || (!call.keywords.empty() && !native.parameters.ends_with("**")))
    throw Obstacle{fmt::format("it gives {} a rare argument", native.name)};
}

}  // namespace

bool is_module(std::string_view name) {
  return is_among(name, "math os os.path random socket sys time");
}

bool is_error_class(std::string_view name) {
  return base_class(name).has_value();
}

bool is_in_library(std::string_view name) {
  return is_module(name) || is_error_class(name) || find_native(name) != nullptr;
}

bool is_attribute(std::string_view name) {
  return is_among(name, "__name__ args code") || std::ranges::any_of(method_functions(), [&](const Native& one) {
           return one.name.substr(one.name.find('.') + 1) == name;
         });
}

std::optional<Value> library_value(Machine& machine, const std::string& name) {
  const Native* native = find_native(name);
  if (native && native->parameters == "=") {
    Call call{machine};
    return native->run(call);
  }
  if (native || is_error_class(name)) return machine.make(Type::kNative, name);
  if (is_module(name)) return machine.make(Type::kModule, name);
  return std::nullopt;
}

Value attribute_of(Machine& machine, const Value& owner, const std::string& name) {
  const std::string type = type_name(owner);
  if (owner.type == Type::kModule) {
    if (auto value = library_value(machine, owner->text + "." + name)) return *value;
  }
  if (owner.type == Type::kNative && name == "__name__") return machine.str(owner->text);
  if (owner.type == Type::kError && name == "args") return machine.make(Type::kTuple, "", owner->items);
  if (type == "SystemExit" && name == "code") return owner->items.empty() ? Value() : owner->items[0];
  std::string method = (owner.type == Type::kFile ? "file" : type) + "." + name;
  if (owner.is_bytes() && !find_native(method) &&
      is_among(name, "decode strip lstrip rstrip split startswith endswith"))
    method = name == "decode" ? "bytes.decode" : "str." + name;
  if (owner.type == Type::kTuple && is_among(name, "index count")) method = "list." + name;
  if (find_native(method)) return machine.make(Type::kNative, method, {owner});
  if (owner.object) throw Obstacle{fmt::format("it uses .{} of a {}", name, type)};
  machine.raise("AttributeError", fmt::format("'{}' object has no attribute '{}'", type, name));
}

Value call_native(Machine& machine, const Value& function, const std::vector<Value>& arguments,
                  const Keywords& keywords) {
  const NestingLevel level = machine.descend();
  const Native* native = find_native(function->text);
  if (!native && is_error_class(function->text)) return machine.make(Type::kError, function->text, arguments);
  if (!native) throw Obstacle{"it calls " + function->text};
  Call call{machine, function->items.empty() ? Value() : function->items[0]};
  call.given = arguments.size();
  pass_arguments(call, *native, arguments, keywords);
  machine.shell.process().work(kCommandCost / 2);
  return native->run(call);
}

bool is_instance(Machine& machine, const Value& value, const Value& classes) {
  if (classes.type == Type::kTuple)
    return !machine.for_each(classes, [&](const Value& one) { return !is_instance(machine, value, one); });
  if (classes.type != Type::kNative)
    machine.raise("TypeError", "isinstance() arg 2 must be a type, a tuple of types, or a union");
  const std::string own = type_name(value);
  for (std::optional<std::string_view> name = own; name; name = base_class(*name)) {
    if (*name == classes->text) return true;
  }
  return value.type == Type::kBool && classes->text == "int";
}

}  // namespace kubeloop::kubelet_sim::python
