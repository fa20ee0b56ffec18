// Tests partial matches of objects: only the fields in the pattern are compared, and the message names what differs.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "scenario-runner/language/match.hpp"
#include "tests/scenario-runner/samples.hpp"

namespace kubeloop::simulator {
namespace {

TEST_CASE("a pattern matches when the document has all its fields") {
  CHECK(match_texts(R"({"a":1,"b":{"c":"x","d":2}})", R"({"b":{"c":"x"}})") == "");
  CHECK(match_texts(R"({"a":[{"k":1,"v":2},{"k":3}]})", R"({"a":[{"k":3}]})") == "");
  CHECK(match_texts(R"({"a":[1,2,3]})", R"({"a":[1,3]})") == "");
  CHECK(match_texts(R"({"a":[1]})", R"({"a":[]})") == "");
  CHECK(match_texts(R"({"a":1})", R"({"b":null})") == "");
}

TEST_CASE("the message names the field that differs") {
  CHECK(match_texts(R"({"status":{"phase":"Pending"}})", R"({"status":{"phase":"Running"}})") ==
        R"(status.phase is "Pending", expected "Running")");
  CHECK(match_texts(R"({"a":{}})", R"({"a":{"b":1}})") == "a.b is not set, expected 1");
  CHECK(match_texts(R"({"a":[1,2,3]})", R"({"a":[3,1]})") == "a has no element like 1");
  CHECK(match_texts(R"({"a":[]})", R"({"a":[1]})") == "a has no element like 1");
  CHECK(match_texts(R"({"a":[{"k":1}]})", R"({"a":[{"k":2}]})") ==
        R"(a has no element like {"k":2} (a[0].k is 1, expected 2))");
  CHECK(match_texts(R"({"a":7})", R"({"a":{"b":1}})") == "a is 7, expected an object");
  CHECK(match_texts(R"({"a":1})", R"({"a":null})") == "a is 1, expected null");
}

TEST_CASE("describe_pattern shows a pattern as readable text") {
  auto text = [](const char* pattern) { return describe_pattern(nlohmann::json::parse(pattern)); };
  CHECK(text(R"({"status":{"phase":"Running","replicas":3},"spec":{"nodeName":null}})") ==
        "spec.nodeName unset, status.phase=Running, status.replicas=3");
  CHECK(text(R"({"status":{"conditions":[{"type":"Ready","status":"True"},{"type":"X"}]}})") ==
        "status.conditions[status=True, type=Ready], status.conditions[type=X]");
  CHECK(text(R"({"metadata":{"finalizers":["a/b"],"annotations":{"kubeloop.dev/run":""}}})") ==
        "metadata.annotations.\"kubeloop.dev/run\"=\"\", metadata.finalizers[a/b]");
  CHECK(text(R"({"endpoints":[{}],"x":[]})") == "endpoints[{}], x=[]");
}

}  // namespace
}  // namespace kubeloop::simulator
