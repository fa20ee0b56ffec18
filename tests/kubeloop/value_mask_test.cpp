// Tests what the output hides, and that it stays valid in its format.
#include "kubeloop/results/value_mask.hpp"

#include <doctest/doctest.h>

#include "kubeloop/results/standard_streams.hpp"

namespace kubeloop::cli {
namespace {

std::string with_hidden(std::string_view value, std::string_view output, Syntax syntax = Syntax::kText) {
  ValueMask mask;
  mask.hide(value);
  return mask.apply(output, syntax);
}

TEST_CASE("a value is hidden also where it is quoted, encoded, wrapped or cut") {
  CHECK(with_hidden("Walnut42", "xWalnut42Walnut42 Walnut4") == "x(hidden)(hidden) Walnut4");
  CHECK(with_hidden("Walnut42", "V2FsbnV0NDI=") == "(hidden)=");
  CHECK(with_hidden(R"(a"b\c'def)", R"("a\"b\\c'def" 'a"b\c''def')") == R"x("(hidden)" '(hidden)')x");
  CHECK(with_hidden("red oak tree", "a red\n     oak tree, a redoak tree") == "a (hidden), a redoak tree");
  CHECK(with_hidden("red oak tree", "+a: red oak\n+  tree") == "+a: (hidden)");
  CHECK(with_hidden("Walnut-and-more", "Walnut-a... Walnut-and ... Wal...") == "(hidden)... (hidden) ... Wal...");
  CHECK(with_hidden("a b/c&d=e", "a%20b%2Fc%26d%3De a+b%2Fc%26d%3De") == "(hidden) (hidden)");
  CHECK(with_hidden("Walnut42", "bWU6V2FsbnV0NDI= eDpXYWxudXQ0Mg==") == "bWU6(hidden)= eDp(hidden)g==");
}

TEST_CASE("short values, public names and parts of timestamps stay") {
  CHECK(with_hidden("true", "true") == "true");
  CHECK(with_hidden("000000", "00:00.000000Z, PIN 000000") == "00:00.000000Z, PIN (hidden)");
}

TEST_CASE("whole words of a public text stay, and the same value elsewhere is hidden") {
  ValueMask mask;
  for (const char* value : {"postgres", "staging", "staging/postgresql", "staging-Walnut", "postgresql!"})
    mask.hide(value);
  CHECK(mask.apply("staging") == "(hidden)");
  mask.declare_public("envs/staging/postgresql.yaml");
  for (const char* text : {"envs/staging/postgresql.yaml:3", "in staging", "my%20postgresql", "pod postgresql-0"})
    CHECK(mask.apply(text) == text);
  CHECK(mask.apply("postgres, postgresX, staging-Walnut, postgresql!") == "(hidden), (hidden)X, (hidden), (hidden)");
}

TEST_CASE("long values, and many with the same beginning, are hidden wherever they are cut") {
  std::string key;
  for (int number = 0; number < 300; ++number) key += std::to_string(number) + "x";
  ValueMask mask;
  mask.hide(key);
  CHECK(mask.apply("<" + key + ">") == "<(hidden)>");
  for (std::size_t cut = 6; cut < key.size(); cut += 7) CHECK(mask.apply(key.substr(0, cut) + "...") == "(hidden)...");
  std::string output;
  std::string expected;
  for (int number = 0; number < 5000; ++number) {
    mask.hide("password" + std::to_string(number));
    output += "password" + std::to_string(number) + " ";
    expected += "(hidden) ";
  }
  CHECK(mask.apply(output) == expected);
}

TEST_CASE("masking changes no key, number, tag or script") {
  CHECK(with_hidden("123456", R"({"123456": 123456, "b": "\n123456 <"})", Syntax::kJson) ==
        R"({"123456": 123456, "b": "\n(hidden) \u003c"})");
  CHECK(with_hidden("Walnut\\", R"(["Walnut\\", "Walnut\""])", Syntax::kJson) == R"x(["(hidden)", "Walnut\""])x");
  CHECK(with_hidden("failure", R"(<failure type="failure" message="failure">failure</failure>)", Syntax::kMarkup) ==
        R"x(<failure type="failure" message="(hidden)">(hidden)</failure>)x");
  CHECK(with_hidden("a<b&cd", R"(<p>a&lt;b&amp;cd</p><script type="application/json">["a\u003cb\u0026cd"]</script>)"
                              "<script>a<b&cd</script>",
                    Syntax::kMarkup) ==
        R"x(<p>(hidden)</p><script type="application/json">["(hidden)"]</script><script>a<b&cd</script>)x");
}

TEST_CASE("no line begins a workflow command, however it is split") {
  const std::string text = "::error::a\n \t::x::\r::y::\n\u3000::z::\nstd::string\n";
  const std::string expected = "\\::error::a\n \t\\::x::\r\\::y::\n\u3000\\::z::\nstd::string\n";
  for (std::size_t cut = 0; cut <= text.size(); ++cut) {
    WorkflowCommandEscaper escaper;
    const std::string first = escaper.escape(text.substr(0, cut));
    CHECK(first + escaper.escape(text.substr(cut)) == expected);
  }
  CHECK(WorkflowCommandEscaper().escape("a ###[error]b ##vso[task.c] ## d") ==
        R"(a ##\u0023[error]b #\u0023vso[task.c] ## d)");
}

}  // namespace
}  // namespace kubeloop::cli
