// The interpreter of Go templates. tests/e2e/kubectl_reading_test.py compares more of it with the real kubectl.
#include <doctest/doctest.h>

#include "features/toolbox/kubectl/go-template/template.hpp"

namespace kubeloop::kubelet_sim::kubectl::go_template {
namespace {

using doctest::Contains;

// The output, and after it the error.
doctest::String rendered(const std::string& source, const Options& options = {}) {
  const auto data = nlohmann::json::parse(
      R"({"name": "web", "count": 3, "big": 1.5e7, "word": "aGk=",
          "list": ["a", "b", "c"], "map": {"z": 1, "y": [2]}})");
  const auto parsed = parse(source);
  if (!parsed) return parsed.error().c_str();
  const auto outcome = execute(**parsed, data, options);
  return (outcome.output + outcome.error).c_str();
}

std::string repeated_source(const std::string& text, int count) {
  std::string all;
  for (int i = 0; i < count; ++i) all += text;
  return all;
}

TEST_CASE("a Go template prints fields as Go does") {
  CHECK(rendered("{{.name}} {{.count}} {{.big}} {{.list}} {{.map}}") == "web 3 1.5e+07 [a b c] map[y:[2] z:1]");
  CHECK(rendered("{{.no}} {{.no.such}} {{(index .map \"y\") | len}}") == "<no value> <no value> 1");
  CHECK(rendered("a \n{{- 1 -}}\t b {{/* }} */}} {{-1}}") == "a1b  -1");
  CHECK(rendered(R"({{printf "%-5s|%03d|%q|%.1f|%d" .name .count .name 0.25 .name}})") ==
        R"(web  |003|"web"|0.2|%!d(string=web))");
  CHECK(rendered("{{.word | base64decode}} {{slice .list 1}} {{or .no 0 .name}} {{and 0 (len 1)}}") ==
        "hi [b c] web 0");
}

TEST_CASE("a Go template has conditions, loops, variables and definitions") {
  CHECK(rendered("{{if gt .count 5}}a{{else if eq .count 1 3}}b{{else}}c{{end}}") == "b");
  CHECK(rendered("{{with .no}}a{{else with .name}}{{.}}{{$.count}}{{end}}") == "web3");
  CHECK(rendered("{{range $k, $v := .map}}{{$k}}={{$v}} {{end}}{{range .no}}{{else}}none{{end}}") == "y=[2] z=1 none");
  CHECK(rendered("{{range $i := 9}}{{if eq $i 1}}{{continue}}{{else if eq . 3}}{{break}}{{end}}{{.}}{{end}}") == "02");
  CHECK(rendered("{{$x := 1}}{{if true}}{{$x := 2}}{{end}}{{$x}}{{range .list}}{{$x = .}}{{end}}{{$x}}") == "1c");
  CHECK(rendered(R"({{define "t"}}<{{.}}{{$}}>{{end}}{{template "t" .name}})") == "<webweb>");
}

TEST_CASE("a Go template says where its mistake is") {
  CHECK(rendered("\n{{upper .name}}") == R"(template: output:2: function "upper" not defined)");
  CHECK(rendered("{{if 1}}{{$x := 1}}{{end}}{{$x}}") == R"(template: output:1: undefined variable "$x")");
  CHECK(rendered("{{break}}") == "template: output:1: {{break}} outside {{range}}");
  CHECK(rendered("a{{index .list 7}}") ==
        R"(atemplate: output:1:3: executing "output" at <index .list 7>: error calling index: index out of range: 7)");
  CHECK(rendered("{{.no}}", {.allows_missing_keys = false}) == Contains(R"(map has no entry for key "no")"));
}

TEST_CASE("a Go template that is cut off anywhere is refused") {
  const std::string source =
      R"({{range $i, $v := .list -}} {{printf "%d\x41\101%s" (len $v) 'c' | html}}{{/**/}}{{end}})";
  for (std::size_t size = 2; size < source.size(); ++size) CHECK_FALSE(parse(source.substr(0, size)).has_value());
  CHECK(parse(source).has_value());
}

TEST_CASE("a Go template has limits") {
  CHECK(rendered("{{" + repeated_source("(", 1000)) == Contains("max expression depth exceeded"));
  CHECK(rendered(repeated_source("{{if 1}}", 1000)) == Contains("max expression depth exceeded"));
  CHECK(rendered(R"({{define "t"}}{{template "t"}}{{end}}{{template "t"}})") == Contains("maximum template depth"));
  CHECK(rendered(R"({{$x := "ab"}}{{range 99}}{{$x = print $x $x}}{{end}})") == Contains("too much text"));
  CHECK(rendered("{{range 99999999999}}{{end}}") == Contains("too many steps"));
  CHECK(rendered(R"({{printf "%999999999d" 1}})") == Contains("too large"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim::kubectl::go_template
