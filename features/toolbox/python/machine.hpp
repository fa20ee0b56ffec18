// Runs the syntax tree of a Python program in a simulated process. An exception of Python travels as Raised. Nothing
// may use CPU time or wait inside a catch block (kernel/fiber.hpp).
#pragma once
#include <functional>
#include <optional>

#include "features/toolbox/python/parser.hpp"
#include "features/toolbox/python/value.hpp"
#include "libs/os/shell/shell.hpp"

namespace kubeloop::kubelet_sim::python {

inline constexpr int kMaxDepth = 1200;             // of statements, expressions and values; a call takes about four
inline constexpr Whole kMaxValueBytes = 16 << 20;  // of a value that is really kept
inline constexpr Whole kPretendedFrom = 64 << 10;  // a repetition of this length is only counted
inline constexpr Whole kMaxPretended = 1LL << 40;  // beyond it, MemoryError

struct Raised {
  Value error;
};
using Keywords = std::vector<std::pair<std::string, Value>>;
using Visit = std::function<bool(const Value&)>;  // returns whether to go on

class Machine {
  Heap heap_;  // first, since it must outlive all values

 public:
  Machine(Shell& own, const Words& arguments);
  // Returns the exit code, or throws an Obstacle.
  int run(const Node& program);

  // value.cpp: making and reading values. Reading raises TypeError for a value of another type.
  Value make(Type type, std::string text = "", std::vector<Value> items = {});
  Value str(std::string_view text) { return make(Type::kStr, std::string(text)); }
  Value list_of(const Value& source, Type type = Type::kList);
  void append(const Value& list, Value item);
  void append_text(const Value& text, std::string_view more);
  void count(const Value& changed);
  void check_size(std::size_t bytes);
  std::string& text(const Value& value);
  std::vector<Value>& items(const Value& value);
  Whole whole(const Value& value);
  double real(const Value& value);
  [[noreturn]] void raise(std::string type, std::string_view message);
  NestingLevel descend();  // also uses CPU time

  // collections.cpp
  Whole length(const Value& value);
  bool is_true(const Value& value);
  bool for_each(const Value& source, const Visit& visit);  // false if `visit` has ended it
  std::optional<Value> find(const Value& dict, const Value& key);
  Value item(const Value& owner, const Value& key);
  void set_item(const Value& owner, const Value& key, const Value& value);
  void remove_item(const Value& owner, const Value& key);
  Value slice(const Value& owner, const Value& from, const Value& to, const Value& step);
  std::size_t search(std::string_view text, std::string_view part, std::size_t from = 0);

  // operators.cpp
  Value calculate(std::string_view sign, const Value& left, const Value& right);
  bool compare(std::string_view sign, const Value& left, const Value& right);

  // formatting.cpp: str(), repr(), format(), the operator %, and str.format()
  std::string shown(const Value& value);
  std::string quoted(const Value& value);
  std::string formatted(const Value& value, std::string_view layout, std::string_view conversion = "");
  Value percent_format(const Value& format, const Value& values);
  Value brace_format(const Value& format, const std::vector<Value>& values, const Keywords& keywords);

  // expressions.cpp. `arguments` is a tuple.
  Value call(const Value& function, const Value& arguments, const Keywords& keywords = {});
  bool generate(const Value& generator, const Visit& visit);

  Shell& shell;
  Value argv, environment;

 private:
  enum class Flow { kNext, kBreak, kContinue, kReturn };

  Value evaluate(const Node& node, const Value& scope);
  Value evaluate_operator(const Node& node, const Value& scope);
  Value evaluate_comparison(const Node& node, const Value& scope);
  Value evaluate_literal(const Node& node, const Value& scope);
  Value evaluate_collection(const Node& node, const Value& scope);
  Value evaluate_access(const Node& node, const Value& scope);
  Value evaluate_call(const Node& node, const Value& scope);
  Value variable(const std::string& name, const Value& scope);
  Value scope_of_call(const Value& function, const std::vector<Value>& arguments, const Keywords& keywords);
  bool generate_from(const Node& node, std::size_t clause, const Value& scope, const Value& first, const Visit& visit);

  // statements.cpp
  Flow execute(const Node& node, const Value& scope);
  Flow execute_loop(const Node& node, const Value& scope);
  Flow execute_try(const Node& node, const Value& scope);
  Flow execute_handlers(const Node& node, const Value& scope, const Value& error);
  Flow execute_with(const Node& node, const Value& scope);
  void execute_simple(const Node& node, const Value& scope);
  void update(const Node& node, const Value& scope);
  void remove(const Node& target, const Value& scope);
  void assign(const Node& target, const Value& value, const Value& scope);
  void bind(const std::string& name, const Value& value, const Value& scope);
  const Value& home_of(const std::string& name, const Value& scope) const;
  std::optional<Value> error_of(const std::function<void()>& work);
  int report(const Value& error);

  Value globals_, returned_, handled_;  // the last: the error whose handler runs
  std::vector<const Object*> shown_;    // the lists that quoted() is within
  int depth_ = 0, deepest_ = 0, line_ = 0;
  Whole reported_bytes_ = 0, reported_as_pretended_ = 0;
};

}  // namespace kubeloop::kubelet_sim::python
