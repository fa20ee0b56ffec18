// Estimated and counted costs, and the edges of the libraries. The expected values are those of cel-go v0.27 in the
// environment of k8s.io/apiserver v0.35, for the type and the value of sample_self().
#include <doctest/doctest.h>

#include "tests/cel/outcome_text.hpp"
#include "tests/cel/random_expressions.hpp"

namespace kubeloop::cel {

TEST_CASE("costs are those of Kubernetes") {
  const std::tuple<std::string_view, Range, std::uint64_t> cases[] = {
      {"self.count > 1", {3, 3}, 3},
      {"has(self.labels.a)", {2, 2}, 2},
      {"self.flag ? self.name : self.namespace", {4, 4}, 3},
      {"self.name in ['a', 'b']", {14, 14}, 2},
      {"self.name in self.tags", {4, 9}, 6},
      {"self.name == self.name + 'a'", {6, 13}, 10},
      {"self.name.contains(self.name)", {4, 20}, 13},
      {"self.name.matches('^[a-z]+$')", {4, 12}, 8},
      {"self.name.split(',').join('--')", {2, 1844674407370955274}, 14},
      {"self.name.replace('a', 'bbb').lowerAscii()", {2, 22}, 12},
      {"self.target.endsWith('%')", {3, 3}, 3},
      {"self.?absent.orValue(self.count)", {5, 5}, 3},
      {"self.numbers[self.numbers[1]]", {6, 6}, 5},
      {"self.numbers.all(x, x > 0)", {3, 53}, 15},
      {"self.numbers.exists_one(x, x == 7)", {4, 34}, 12},
      {"self.numbers.map(x, [x, x]).flatten()", {24, 274}, 89},
      {"self.ports.filter(p, p.port > 80).all(p, p.name.contains('s'))", {14, 114}, 29},
      {"self.labels.exists(k, v, v.contains(k))", {3, 51}, 17},
      {"self.labels.transformMap(k, v, v + k)", {33, 89}, 15},
      {"self.tags.max()", {2, 17}, 2},
      {"self.ports.sortBy(p, p.name)", {36, 126}, 52},
      {"sets.equivalent(self.tags, ['a'])", {13, 23}, 7},
      {"self.numbers.distinct().slice(0, 1)", {25, 225}, 43},
      {"cidr('10.0.0.0/8').containsCIDR('10.1.0.0/16')", {6, 10}, 6},
      {"format.uuid().validate(self.name)", {3, 131}, 57},
      {"quantity('1') == quantity('1000m')", {3, 3}, 3},
      {"'%s'.format([self.name]).findAll('a')", {14, 1844674407370955277}, 16},
  };
  for (const auto& [expression, estimated, counted] : cases) {
    INFO(std::string(expression));
    const Program program = sample_environment().compile(expression).value();
    CHECK(program.estimated_cost().min == estimated.min);
    CHECK(program.estimated_cost().max == estimated.max);
    CHECK(program.run({&sample_self(), 1}).cost == counted);
  }
}

TEST_CASE("the libraries have the oddities of Kubernetes") {
  const std::pair<std::string_view, std::string_view> cases[] = {
      {"'%.2f %e'.format([1234567.891, -1.0 / 0.0])", R"("1,234,567.89     -∞")"},
      {"double('1_0')", "10.0"},
      {"[isQuantity('+'), isQuantity('e3'), isQuantity('Ei')]", "[true, true, false]"},
      {"quantity('20E').isGreaterThan(quantity('10E'))", "true"},
      {"quantity('1').add(0) == quantity('1')", "true"},
      {"quantity('1') == quantity('1').add(0)", "error: no such overload"},
      {"quantity('1e99999999999999999999')", "error: unable to parse quantity's suffix"},
      {"cidr('10.0.0.0/8').containsIP('x')", "error: no such overload"},
      {R"('a'.find(r'\C'))", R"(refused: error parsing regexp: invalid escape sequence: `\C`)"},
      {"'a'.find('(?<=a)')", "refused: error parsing regexp: invalid named capture: `(?<=a)`"},
      {"{1: 2}[dyn(null)]", "refused: invalid qualifier type: types.Null"},
      {"dyn(ip('::1')).all(x, true)", "error: got 'cel.IP', expected iterable type"},
  };
  for (const auto& [expression, expected] : cases) CHECK(outcome_text(expression) == expected);
}

}  // namespace kubeloop::cel
