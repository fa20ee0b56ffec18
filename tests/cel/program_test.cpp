// What the users of libs/cel see: typed JSON, lazy objects, their own functions, and what a program says of itself.
#include "libs/cel/program.hpp"

#include <doctest/doctest.h>

#include "tests/cel/outcome_text.hpp"
#include "tests/cel/random_expressions.hpp"

namespace kubeloop::cel {
namespace {

struct Badge final : Opaque {
  explicit Badge(std::int64_t granted) : level(granted) {}
  std::string_view type_name() const override { return "test.Badge"; }
  std::int64_t level;
};

}  // namespace

TEST_CASE("JSON is read by its declared type") {
  const std::pair<std::string_view, std::string_view> cases[] = {
      {"self.max__dash__age", "60"},
      {"[self.namespace, self.__namespace__]", R"(["shop", "shop"])"},
      {"self.labels['b-c']", R"("y")"},
      {"self.ratio", "2.0"},
      {"type(self.target)", "string"},
      {"self.since + self.timeout", R"x(timestamp("2026-01-03T01:00:00+01:00"))x"},
      {"self.key", R"(b"hi")"},
      {"self.absent", "error: no such key: absent"},
      {"self.?absent", "optional.none()"},
      {"self.other", "refused: undefined field 'other'"},
      {"[self.tags == ['a', 'b'], ['a', 'b'] == self.tags]", "[true, false]"},
      {"self.tags + ['a', 'c']", R"(["b", "a", "c"])"},
      {"self.ports == self.ports.reverse()", "true"},
      {"(self.ports + [dyn({'name': dyn('http'), 'port': dyn(8080)})]).map(p, p.port)", "[8080, 443]"},
  };
  for (const auto& [expression, expected] : cases) {
    CHECK(outcome_text(expression, sample_environment(), {&sample_self(), 1}) == expected);
  }
}

TEST_CASE("JSON that does not fit its type fails only where it is reached") {
  const TypePtr type = object_type("T", {{"a", int_type()}, {"b", list_type(int_type())}, {"c", date_type()}});
  const Environment environment = Environment::standard().with_variable("self", type);
  const auto json = nlohmann::json::parse(R"({"a": "x", "b": [1, null], "c": null})");
  const Value variables[] = {Value::from_json(json, *type)};
  CHECK(outcome_text("self.b[0]", environment, variables) == "1");
  CHECK(outcome_text("self.a", environment, variables) == "error: invalid data, expected int, got string");
  CHECK(outcome_text("self.b[1]", environment, variables) ==
        "error: invalid data, got null for schema with nullable=false");
  CHECK(outcome_text("has(self.c)", environment, variables) == "false");
  CHECK(outcome_text("self.b", environment) == "error: no such attribute(s): self");
}

TEST_CASE("a lazy object computes each field once, when it is needed") {
  std::vector<std::size_t> computed;
  const Value variables[] = {Value::lazy_object("Variables", {"a", "b"}, [&](std::size_t index) {
    computed.push_back(index);
    return Value::integer(7);
  })};
  const Environment environment = Environment::standard().with_variable("variables", dyn_type());
  CHECK(outcome_text("variables.b + variables.b", environment, variables) == "14");
  CHECK(computed == std::vector<std::size_t>{1});
}

TEST_CASE("an environment takes functions from outside, with their costs") {
  const TypePtr badge = opaque_type("test.Badge");
  const Overload level{.function = "level",
                       .is_member = true,
                       .parameters = {badge},
                       .result = int_type(),
                       .run = [](const Call& call) { return Value::integer(call[0].as<Badge>()->level); },
                       .cost = 500};
  const Environment environment = Environment::standard().with_overloads({level}).with_variable("user.badge", badge);
  const Program program = environment.compile("user.badge.level()").value();
  const Value variables[] = {Value::opaque<Badge>(3)};
  CHECK(program.run(variables).value.text() == "3");
  CHECK(program.run(variables).cost == 501);
  CHECK(program.estimated_cost().max == 501);
  CHECK(outcome_text("dyn(1).level()", environment) == "error: no such overload: level(int)");
  CHECK(outcome_text("dyn(1).level()") == "refused: undeclared reference to 'level' (in container '')");
}

TEST_CASE("a program says what it names, and an error where it is") {
  const Environment environment = Environment::standard().with_variable("a", dyn_type()).with_variable("b", dyn_type());
  const Program program = environment.compile("has(a.x) && a['y'].all(b, size(b.z) > 0)").value();
  CHECK((program.uses("a") && program.calls("size") && program.selects("a", "x") && program.selects("a", "y")));
  CHECK(!(program.uses("b") || program.selects("b", "z")));
  const CompileError error = environment.compile("a +\n c").error();
  CHECK((error.stage == CompileError::Stage::kCheck && error.line == 2 && error.column == 2));
  CHECK((environment.compile("int('x')").error().stage == CompileError::Stage::kInstantiation));
}

TEST_CASE("results become JSON") {
  const auto json_of = [](std::string_view expression) {
    const Program program = sample_environment().compile(expression).value();
    const auto json = program.run({&sample_self(), 1}).value.to_json();
    return json ? json->dump() : json.error();
  };
  CHECK(json_of("{'a': [dyn(self.key), dyn(self.timeout), dyn(self.?absent), dyn(self.ports[0])]}") ==
        R"({"a":["aGk=","172800s",null,{"name":"http","port":80}]})");
  CHECK(json_of("{1: 2}") == "the key 1 is not a string");
  CHECK(json_of("[quantity('1')]") == "a value of type kubernetes.Quantity has no JSON");
}

}  // namespace kubeloop::cel
