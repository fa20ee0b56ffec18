// Expressions that are too long, too deep or too costly are refused or stopped, also where their cost is low.
#include <doctest/doctest.h>

#include "tests/cel/outcome_text.hpp"

namespace kubeloop::cel {
namespace {

std::string repeated(std::string_view part, int times) {
  std::string out;
  while (times-- > 0) out += part;
  return out;
}

}  // namespace

TEST_CASE("the compiler refuses what is too long or too deep") {
  const std::pair<std::string, std::string_view> cases[] = {
      {repeated(" ", 100'000) + "1", "refused: expression code point size exceeds limit: size: 100001, limit 100000"},
      {repeated("(", 249) + "1" + repeated(")", 249), "1"},
      {repeated("(", 40'000), "refused: expression recursion limit exceeded: 250"},
      {"1" + repeated("+1", 250), "251"},
      {"1" + repeated("+1", 251), "refused: max recursion depth exceeded"},
      {"a" + repeated(".b", 40'000), "refused: max recursion depth exceeded"},
      {"false" + repeated("||false", 10'000), "false"},
      {repeated("!", 90'000) + "true", "true"},
      {"[1]" + repeated(".map(a, {a: a})", 60), "refused: expression is too complex: its types are too large"},
      {"optional.of(1)" + repeated(".optMap(a, a)", 60),
       "refused: expression is too complex: too many nested optional macros"},
  };
  for (const auto& [expression, expected] : cases) CHECK(outcome_text(expression) == expected);
}

TEST_CASE("a run is stopped when its effort is out of proportion to its limit") {
  const std::string doubled = "[dyn(1)]" + repeated(".map(a, dyn([a, a]))", 60);
  const std::string cases[] = {
      "lists.range(9223372036854775807)",
      "[lists.range(3000)].all(l, l.all(a, l.all(b, true)))",
      "[lists.range(3000)].exists(l, l.exists_one(a, l.exists_one(b, false)))",
      "[[1]]" + repeated(".map(l, l + l)", 60),
      "[dyn('a')]" + repeated(".map(s, dyn(s + s))", 60),
      "['aaaaaaaaaa']" + repeated(".map(s, s.replace('', s))", 8),
      doubled + " == " + doubled,
      doubled + ".flatten(100)",
      "'%s'.format([" + doubled + "])",
      "lists.range(1000).all(i, !matches('a', '\\\\pL{400}' + string(i)))",
      "lists.range(100000).size() > 0 || true",
  };
  for (const std::string& expression : cases) {
    CAPTURE(expression);
    const Program program = Environment::standard().compile(expression).value();
    const Outcome outcome = program.run({}, 50'000);
    CHECK(outcome.is_over_limit);
    CHECK(outcome.cost > 50'000);
    CHECK(outcome.value.text() == "operation cancelled: actual cost limit exceeded");
  }
}

TEST_CASE("values cannot be nested without end, nor printed without end") {
  CHECK(outcome_text("[dyn(1)]" + repeated(".map(a, dyn([[[[[a]]]]]))", 120)) == "error: a value is nested too deeply");
  CHECK(outcome_text("[dyn(1)]" + repeated(".map(a, dyn([a, a]))", 60)).size() < 5000);
}

}  // namespace kubeloop::cel
