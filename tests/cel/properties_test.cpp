// Laws that hold for any expression, tried on seeded random ones.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include "tests/cel/outcome_text.hpp"
#include "tests/cel/random_expressions.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::cel {
namespace {

// The value, or only that it fails: two sides of a law may meet their errors in another order.
std::string value_or_failure(const std::string& expression) {
  const std::string text = outcome_text(expression, sample_environment(), {&sample_self(), 1});
  REQUIRE_MESSAGE(!text.starts_with("refused: "), expression, ": ", text);
  return text.starts_with("error: ") ? "fails" : text;
}

}  // namespace

TEST_CASE("both sides of a law have the same value, or both fail") {
  // {0} and {1} are random expressions of the sort in front.
  const std::tuple<char, std::string_view, std::string_view> laws[] = {
      {'B', "{0} && {1}", "{1} && {0}"},
      {'B', "!({0} || {1})", "!{0} && !{1}"},
      {'B', "[0, 1].all(i, i == 0 ? {0} : {1})", "{0} && {1}"},
      {'I', "{0} < {1}", "!({0} >= {1})"},
      {'I', "{0} * {1}", "{1} * {0}"},
      {'I', "int(string({0}))", "{0}"},
      {'I', "dyn({0}) - dyn({1})", "{0} - {1}"},
      {'S', "size({0} + {1})", "size({0}) + size({1})"},
      {'S', "{0}.split({1}).join({1})", "{1} == '' ? {0}.split('').join() : {0}"},
      {'S', "{0}.contains({1})", "{0}.indexOf({1}) >= 0"},
      {'S', "{0}.contains({1})", "{0}.lastIndexOf({1}) >= 0"},
      {'S', "string(bytes({0}))", "{0}"},
      {'L', "{0}.reverse().reverse()", "{0}"},
      {'L', "{0}.sort().isSorted()", "size({0}) >= 0"},
      {'L', "sets.equivalent({0}, {0}.distinct())", "size({0}) >= 0"},
      {'L', "[{0}, {1}].flatten()", "{0} + {1}"},
      {'L', "{0}.exists_one(x, x > 1)", "size({0}.filter(x, x > 1)) == 1"},
  };
  Rng rng(29);
  for (int round = 0; round < effort(20, 2000); ++round) {
    for (const auto& [sort, left, right] : laws) {
      const std::string first = random_expression(rng, sort, 3);
      const std::string second = random_expression(rng, sort, 3);
      const std::string expression = fmt::format(fmt::runtime(left), first, second);
      CHECK_MESSAGE(value_or_failure(expression) == value_or_failure(fmt::format(fmt::runtime(right), first, second)),
                    expression);
    }
  }
}

TEST_CASE("a run has the checked type, is the same without the checker, and stops exactly at its cost") {
  Rng rng(30);
  const std::span<const Value> variables(&sample_self(), 1);
  for (int round = 0; round < effort(400, 50'000); ++round) {
    const std::string expression = random_expression(rng, "BISL"[round % 4], 4);
    CAPTURE(expression);
    const Program program = sample_environment().compile(expression).value();
    const Outcome outcome = program.run(variables);
    CHECK((outcome.value.is_error() || outcome.value.kind() == program.result_type()->kind));
    const Program unchecked = sample_environment().compile(expression, {.is_checked = false}).value();
    CHECK(unchecked.run(variables).value.text() == outcome.value.text());
    CHECK(program.run(variables, outcome.cost).value.text() == outcome.value.text());
    if (outcome.cost > 0) CHECK(program.run(variables, outcome.cost - 1).is_over_limit);
  }
}

}  // namespace kubeloop::cel
