// A set of templates that can call each other, for a program that adds functions of its own. All errors are thrown as
// a Refusal (flags.hpp), in Go's words and with the place in the source.
#pragma once
#include "features/toolbox/kubectl/flags.hpp"
#include "features/toolbox/kubectl/go-template/template.hpp"
#include "features/toolbox/kubectl/go-template/value.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {

class Engine;

// The arguments of a function, whose number and types have been checked.
struct Call {
  Engine& engine;
  List values;

  const Value& operator[](std::size_t i) const { return values[i]; }
  const std::string& text(std::size_t i) const { return values[i].text(); }
  std::int64_t integer(std::size_t i) const { return values[i].scalar().get<std::int64_t>(); }
  Json json(std::size_t i) const;  // counts its size
};

struct Function {
  std::string_view name;  // "TYPE.NAME" for a method, whose receiver is its first argument
  // A letter for each: s string, i integer, b boolean, m map, l list, a any. With a "*", the last may occur any number
  // of times.
  std::string_view parameters;
  Value (*call)(const Call& call);  // null for `and` and `or`, which do not evaluate all their arguments
};

// Values of Refusal::code. With the first, a function ends the execution with a message that is the template's own.
inline constexpr int kTemplateFails = -1;
inline constexpr int kHasPlace = -2;

class Engine {
 public:
  struct Limits {
    std::size_t source_bytes = 64 << 10;  // of one template
    std::size_t steps = 2'000'000;
    std::size_t produced_bytes = 16 << 20;  // the output, and the results of functions
  };

  Engine(Options given, Limits chosen) : options(std::move(given)), limits(chosen) {}
  Engine(const Engine&) = delete;
  virtual ~Engine();

  // Finds one of the functions that Go's templates have built in. Null if there is none of that name.
  virtual const Function* find_function(std::string_view name) const;

  // A definition replaces an earlier one, unless it is empty.
  void add(const std::shared_ptr<const Template>& parsed);
  void add(const std::string& name, std::string source);
  void run(const std::string& name, const Value& dot, std::string& output);
  // The definitions in `source` last only as long as it runs.
  std::string run_source(std::string source, const Value& dot);

  // Counts a step and the bytes that it produces. Gives up beyond the limits.
  void count(std::size_t bytes = 0);
  // The members of a map, to be changed. The engine empties it at its end, which breaks all cycles.
  Map& change(const Value& map);

  const Options options;
  const Limits limits;
  bool rejects_fields_of_null = false;  // as with Go's missingkey=zero

 private:
  friend class Execution;

  std::map<std::string, std::shared_ptr<const Template>> definers_;  // by the name of the definition
  List changed_;
  std::size_t steps_ = 0;
  std::size_t bytes_ = 0;
  int depth_ = 0;
};

}  // namespace kubeloop::kubelet_sim::kubectl::go_template
