// Expands a small grammar, in which $B, $I, $S and $L stand for expressions of those sorts.
#include "tests/cel/random_expressions.hpp"

#include <map>
#include <vector>

namespace kubeloop::cel {
namespace {

using Grammar = std::map<char, std::vector<std::string_view>>;

const Grammar& leaves() {
  static const Grammar grammar = {
      {'B', {"true", "false", "self.flag", "has(self.absent)", "has(self.labels.a)"}},
      {'I', {"0", "1", "2", "(-3)", "9223372036854775807", "self.count", "self.absent", "self.max__dash__age"}},
      {'S', {"''", "'a'", "'a,b,añ'", "'12'", "self.name", "self.labels['a']"}},
      {'L', {"[1]", "[3, 1, 2, 1]", "self.numbers", "self.ports.map(p, p.port)"}}};
  return grammar;
}

const Grammar& branches() {
  static const Grammar grammar = {
      {'B',
       {"($B && $B)", "($B || $B)", "(!$B)", "($I < $I)", "($I == $I)", "($S >= $S)", "($S != $S)", "($L == $L)",
        "($I in $L)", "($S in self.labels)", "$L.all(x, x > $I)", "$L.exists(i, x, x == i || $B)",
        "$L.exists_one(x, x == $I)", "$S.contains($S)", "$S.startsWith($S)", "$S.matches('^[a-z]+$')", "$L.isSorted()",
        "sets.intersects($L, $L)", "isQuantity($S)"}},
      {'I',
       {"($I + $I)", "($I - $I)", "($I * $I)", "($I / $I)", "($I % $I)", "($B ? $I : $I)", "size($S)", "$L.size()",
        "$L[$I]", "$L[?$I].orValue($I)", "$L.sum()", "$L.max()", "$L.indexOf($I)", "$S.lastIndexOf($S)", "int($S + '')",
        "{$S: $I}[$S]", "$L.first().optMap(x, x + $I).orValue(0)"}},
      {'S',
       {"($S + $S)", "($B ? $S : $S)", "string($I)", "$S.replace($S, $S)", "$S.substring($I)", "$S.upperAscii()",
        "$S.split($S).join($S)", "$S.find('[a-z]+')", "'%s %d'.format([$L, $I])", "$S.charAt($I)"}},
      {'L',
       {"($L + $L)", "[$I, $I]", "($B ? $L : $L)", "$L.map(x, x + $I)", "$L.filter(x, x != $I)", "$L.sort()",
        "$L.sortBy(x, -x)", "$L.distinct()", "$L.reverse()", "[$L, $L].flatten()", "$L.slice($I, $I)",
        "$L.transformMap(i, x, x + $I).transformList(i, x, x).sort()"}}};
  return grammar;
}

}  // namespace

const Environment& sample_environment() {
  static const Environment environment = [] {
    Type tags = *list_type(string_type(20), 5);
    tags.list_kind = ListKind::kSet;
    Type ports = *list_type(object_type("Port", {{"name", string_type(20)}, {"port", int_type()}}), 4);
    ports.list_kind = ListKind::kMap;
    ports.list_map_keys = {"name"};
    return Environment::standard().with_variable(
        "self", object_type("Sample", {{"flag", bool_type()},
                                       {"count", int_type()},
                                       {"absent", int_type()},
                                       {"max-age", int_type()},
                                       {"namespace", string_type(20)},
                                       {"name", string_type(40)},
                                       {"ratio", double_type()},
                                       {"target", int_or_string_type(20)},
                                       {"since", timestamp_type(32)},
                                       {"timeout", duration_type(32)},
                                       {"key", bytes_type(16)},
                                       {"numbers", list_type(int_type(), 10)},
                                       {"labels", map_type(string_type(), string_type(20), 8)},
                                       {"tags", share(std::move(tags))},
                                       {"ports", share(std::move(ports))}}));
  }();
  return environment;
}

const Value& sample_self() {
  static const nlohmann::json json = nlohmann::json::parse(R"({
    "flag": true, "count": 2, "max-age": 60, "namespace": "shop", "name": "a rather long name, añadido", "ratio": 2,
    "target": "50%", "since": "2026-01-01T01:00:00+01:00", "timeout": "2d", "key": "aGk=", "numbers": [4, 0, 7],
    "labels": {"a": "x", "b-c": "y"}, "tags": ["b", "a"],
    "ports": [{"name": "http", "port": 80}, {"name": "https", "port": 443}]})");
  static const Value value = Value::from_json(json, *sample_environment().variables()[0].type);
  return value;
}

std::string random_expression(Rng& rng, char sort, int depth) {
  const auto& choices = (depth == 0 || rng.below(5) == 0 ? leaves() : branches()).at(sort);
  const std::string_view choice = choices[rng.below(choices.size())];
  std::string out;
  for (std::size_t i = 0; i < choice.size(); ++i) {
    const bool is_hole = choice[i] == '$' && branches().contains(choice[i + 1]);
    out += is_hole ? random_expression(rng, choice[++i], depth - 1) : std::string(1, choice[i]);
  }
  return out;
}

}  // namespace kubeloop::cel
