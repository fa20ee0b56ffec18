// JsonWriter writes what a document would, and is_canonical_json() recognises exactly such text.
#include "libs/api/codec/json_writer.hpp"

#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

namespace kubeloop::api {
namespace {

TEST_CASE("JsonWriter separates, nests and escapes") {
  JsonWriter out;
  out.object().member("a", -1).member("b", true).name("c").list().value("x:").value("\"[\n").object().end();
  out.list().end().raw("null").end().member_unless_empty("d", "").member_unless_empty("e", "\xff").end();
  const nlohmann::json expected = {{"a", -1},
                                   {"b", true},
                                   {"c", {"x:", "\"[\n", nlohmann::json::object(), nlohmann::json::array(), nullptr}},
                                   {"e", "\xef\xbf\xbd"}};
  CHECK(out.take() == expected.dump());
}

TEST_CASE("only text that would be written again as it is counts as canonical") {
  for (const char* text : {"{}", "[]", "1", R"({"a":[{"b":null,"c":"d"}],"ab":-2})"}) {
    CHECK_MESSAGE(is_canonical_json(text), text);
    CHECK(nlohmann::json::parse(text).dump() == text);
  }
  for (const char* text : {"", "{", "{} ", "{}{}", "{}\n{}", "1.0", R"({"a": 1})", R"({"b":1,"a":1})",
                           R"({"a":1,"a":1})", R"([{"b":1,"a":1}])", R"({"a":"\/"})", R"({"a":1,})"}) {
    CHECK_MESSAGE(!is_canonical_json(text), text);
  }
  CHECK(!is_canonical_json(std::string(200, '[') + std::string(200, ']')));
}

}  // namespace
}  // namespace kubeloop::api
