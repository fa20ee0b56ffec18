// Tests broken characters and lists of bytes in requests. The expected values are those of kube-apiserver v1.34.3.
#include <doctest/doctest.h>

#include <fmt/format.h>

#include "libs/api/codec/json.hpp"
#include "libs/api/codec/protobuf.hpp"

namespace kubeloop::api {
namespace {

TEST_CASE("JSON: each broken byte, and half a surrogate pair, becomes U+FFFD") {
  const std::pair<const char*, const char*> cases[] = {
      {R"(\ud83c)", "\ufffd"},        {R"(\udf89x)", "\ufffdx"},    {R"(\ud83c\ud83c\udf89)", "\ufffd\U0001f389"},
      {R"(\ud83c\u0041)", "\ufffdA"}, {R"(\ud83c\n)", "\ufffd\n"},  {"\\\\ud83c\xff", "\\ud83c\ufffd"},
      {"caf\xc3", "caf\ufffd"},       {"\xc0\x80", "\ufffd\ufffd"}, {"\xed\xa0\x80", "\ufffd\ufffd\ufffd"}};
  for (const auto& [given, read] : cases) CHECK(parse_json(fmt::format("\"{}\"", given)).value() == read);
  CHECK(parse_json("\"\xc3\\q\"").error().message() == "invalid character 'q' in string escape code");
}

TEST_CASE("protobuf: a text may end within a character") {
  using namespace std::string_view_literals;
  const Schema& schema = Schema::builtin();
  const auto body = "k8s\0\x12\x0b\x12\x09\x0a\x01m\x12\x04tea\xc3"sv;
  const auto decoded = decode_protobuf(schema, *schema.find_kind("", "v1", "ConfigMap"), body);
  CHECK(decoded.value().object.at("data").at("m") == "tea\ufffd");
}

TEST_CASE("bytes may be a list of numbers") {
  const Schema& schema = Schema::builtin();
  const auto read = [&](const char* list) -> std::string {
    const auto body = fmt::format(R"({{"data":{{"a":{}}}}})", list);
    const auto decoded = decode_object(schema, *schema.find_kind("", "v1", "Secret"), body);
    return decoded ? decoded->object.at("data").at("a").get<std::string>() : decoded.error().message();
  };
  CHECK(read("[104,105]") == "aGk=");
  CHECK(read("[null]") == "AA==");
  CHECK(read("[]").empty());
  CHECK(read("[256]").ends_with("cannot unmarshal number 256 into Go struct field Secret.data of type uint8"));
  CHECK(read("[-1]").contains("cannot unmarshal number -1 into"));
  CHECK(read("[true]").contains("cannot unmarshal bool into"));
}

}  // namespace
}  // namespace kubeloop::api
