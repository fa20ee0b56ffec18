// Tests the operators in partial matches, such as comparisons and regular expressions: what they accept, their
// messages, and which patterns are refused.
#include <doctest/doctest.h>

#include <nlohmann/json.hpp>

#include "scenario-runner/language/match.hpp"
#include "tests/scenario-runner/samples.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

TEST_CASE("numbers, quantities and times are compared") {
  CHECK(match_texts(R"({"a":3})", R"({"a":{"$gte":3}})") == "");
  CHECK(match_texts(R"({"a":2})", R"({"a":{"$gte":3}})") == "a is 2, expected at least 3");
  CHECK(match_texts(R"({"a":3})", R"({"a":{"$gt":3}})") == "a is 3, expected more than 3");
  CHECK(match_texts(R"({"a":3})", R"({"a":{"$lt":3}})") == "a is 3, expected less than 3");
  CHECK(match_texts(R"({"a":4})", R"({"a":{"$lte":3}})") == "a is 4, expected at most 3");
  CHECK(match_texts(R"({"a":4})", R"({"a":{"$gt":3,"$lt":5}})") == "");
  CHECK(match_texts(R"({"cpu":"100m"})", R"({"cpu":{"$lt":"1"}})") == "");
  CHECK(match_texts(R"({"cpu":"1500m"})", R"({"cpu":{"$lt":1}})") == R"(cpu is "1500m", expected less than 1)");
  CHECK(match_texts(R"({"memory":"1Gi"})", R"({"memory":{"$gt":"1000Mi"}})") == "");
  CHECK(match_texts(R"({"at":"2026-01-01T00:00:05Z"})", R"({"at":{"$gt":"2026-01-01T00:00:04.5Z"}})") == "");
  CHECK(match_texts(R"({"at":"2026-01-01T00:00:05Z"})", R"({"at":{"$gt":"2026-01-01T01:00:05+01:00"}})") ==
        R"(at is "2026-01-01T00:00:05Z", expected more than "2026-01-01T01:00:05+01:00")");
  CHECK(match_texts(R"({"a":"soon"})", R"({"a":{"$gt":3}})") == R"(a is "soon", which cannot be compared with 3)");
  CHECK(match_texts(R"({})", R"({"a":{"$gte":3}})") == "a is not set, expected at least 3");
}

TEST_CASE("$ne, $in and $regex") {
  CHECK(match_texts(R"({"a":"x"})", R"({"a":{"$ne":"y"}})") == "");
  CHECK(match_texts(R"({"a":"y"})", R"({"a":{"$ne":"y"}})") == R"(a is "y", expected anything else)");
  CHECK(match_texts(R"({})", R"({"a":{"$ne":"y"}})") == "");
  CHECK(match_texts(R"({"a":"y"})", R"({"a":{"$in":["x","y"]}})") == "");
  CHECK(match_texts(R"({"a":"z"})", R"({"a":{"$in":["x","y"]}})") == R"(a is "z", expected one of "x", "y")");
  CHECK(match_texts(R"({})", R"({"a":{"$in":[null,"y"]}})") == "");
  CHECK(match_texts(R"({})", R"({"a":{"$in":["x","y"]}})") != "");
  CHECK(match_texts(R"({"a":"web-7f"})", R"({"a":{"$regex":"^web-[0-9a-f]+$"}})") == "");
  CHECK(match_texts(R"({"a":"db-1"})", R"({"a":{"$regex":"^web"}})") == R"(a is "db-1", expected matching /^web/)");
  CHECK(match_texts(R"({"a":1})", R"({"a":{"$regex":"1"}})") == "a is 1, expected a string");
}

TEST_CASE("$schedule compares the times at which schedules fire") {
  const auto is_equal = [](const char* found, const char* wanted) {
    return match_partially(found, json{{"$schedule", wanted}}).empty();
  };
  for (const char* same : {"30 03 ? * *", "30 3 * * 0-6", "30 3-3 */1 JAN-DEC *", "30 3 1-31 * MON"})
    CHECK_MESSAGE(is_equal(same, "30 3 * * *"), same);
  for (const char* other : {"3 3 * * *", "30 15 * * *", "30 3 * * 1-5", "30 3 1-30 * *", "@every 24h", "soon"})
    CHECK_MESSAGE(!is_equal(other, "30 3 * * *"), other);
  CHECK(is_equal("@weekly", "0 0 * * sun"));
  CHECK(is_equal("0 0 1-30 4 *", "0 0 * 4 *"));
  CHECK(is_equal("@every 60m", "@every 1h"));
  CHECK_FALSE(is_equal("@every 2h", "@every 1h"));
  CHECK(match_texts(R"({"a":"@daily"})", R"({"a":{"$schedule":"@hourly"}})") ==
        R"(a is "@daily", expected a schedule with the times of "@hourly")");
}

TEST_CASE("$allowsNode and $refusesNode follow selectors, affinity, taints and nodeName") {
  const json node =
      json::parse(R"({"name":"big","labels":{"disk":"ssd"},"taints":[{"key":"a","effect":"NoSchedule"}]})");
  const auto allows = [&node](const std::string& rules) {
    const json spec = json::parse(R"({"containers":[],)" + rules + "}");
    const bool is_allowed = match_partially(spec, json{{"$allowsNode", node}}).empty();
    CHECK(match_partially(spec, json{{"$refusesNode", node}}).empty() != is_allowed);
    return is_allowed;
  };
  const std::string tolerant = R"("tolerations":[{"operator":"Exists"}],)";
  CHECK(allows(tolerant + R"("nodeSelector":{"disk":"ssd","kubernetes.io/hostname":"big"})"));
  CHECK(allows(tolerant + R"("nodeSelector":{"beta.kubernetes.io/os":"linux"})"));
  CHECK_FALSE(allows(tolerant + R"("nodeSelector":{"disk":"hdd"})"));
  CHECK_FALSE(allows(R"("nodeSelector":{"disk":"ssd"})"));
  CHECK_FALSE(allows(tolerant + R"("affinity":{"nodeAffinity":{"requiredDuringSchedulingIgnoredDuringExecution":
      {"nodeSelectorTerms":[{"matchExpressions":[{"key":"disk","operator":"DoesNotExist"}]}]}}})"));
  CHECK(allows(R"("nodeName":"big")"));
  CHECK_FALSE(allows(tolerant + R"("nodeName":"small")"));
  CHECK(match_texts(R"({"a":{"replicas":1}})", R"({"a":{"$refusesNode":{"name":"big"}}})") ==
        R"(a is not the spec of a pod that may not run on the node "big")");
}

TEST_CASE("$exists and $size") {
  CHECK(match_texts(R"({"a":1})", R"({"a":{"$exists":true}})") == "");
  CHECK(match_texts(R"({"a":1})", R"({"a":{"$exists":false}})") == "a is 1, expected no value");
  CHECK(match_texts(R"({})", R"({"a":{"$exists":false}})") == "");
  CHECK(match_texts(R"({"a":null})", R"({"a":{"$exists":true}})") == "a is not set, expected set");
  CHECK(match_texts(R"({"a":[1,2]})", R"({"a":{"$size":2}})") == "");
  CHECK(match_texts(R"({"a":[1]})", R"({"a":{"$size":2}})") == "a has 1 element, expected 2");
  CHECK(match_texts(R"({"a":[1]})", R"({"a":{"$size":{"$gte":2}}})") == "a has 1 element, expected at least 2");
  CHECK(match_texts(R"({"a":{"b":1,"c":2}})", R"({"a":{"$size":3}})") == "a has 2 members, expected 3");
  CHECK(match_texts(R"({})", R"({"a":{"$size":0}})") == "");
}

TEST_CASE("$all, $any and $none") {
  const char* list = R"({"c":[{"n":"a","ready":true},{"n":"b","ready":false}]})";
  CHECK(match_texts(list, R"({"c":{"$all":{"n":{"$exists":true}}}})") == "");
  CHECK(match_texts(list, R"({"c":{"$all":{"ready":true}}})") == "c[1].ready is false, expected true");
  CHECK(match_texts(list, R"({"c":{"$all":[{"n":"a"},{"ready":false}]}})") == "");
  CHECK(match_texts(list, R"({"c":{"$any":{"ready":false}}})") == "");
  CHECK(match_texts(list, R"({"c":{"$any":{"n":"z"}}})") == R"(c has no element like {"n":"z"})");
  CHECK(match_texts(list, R"({"c":{"$none":{"n":"z"}}})") == "");
  CHECK(match_texts(list, R"({"c":{"$none":{"n":"b"}}})") == R"(c[1] is like {"n":"b"}, expected none)");
  CHECK(match_texts(R"({"c":3})", R"({"c":{"$all":1}})") == "c is 3, expected a list");
  CHECK(match_texts(list, R"({"c":[{"ready":{"$ne":true}}]})") == "");
}

TEST_CASE("the description of operators in words") {
  auto text = [](const char* pattern) { return describe_pattern(json::parse(pattern)); };
  CHECK(text(R"({"spec":{"replicas":{"$gte":3}}})") == "spec.replicas at least 3");
  CHECK(text(R"({"a":{"$gt":1,"$lte":5}})") == "a more than 1 and at most 5");
  CHECK(text(R"({"a":{"$any":{"n":"x"}}})") == "a with an element like n=x");
  CHECK(describe_count(json(3)) == "3");
  CHECK(describe_count(json::parse(R"({"$gte":3})")) == "at least 3");
}

TEST_CASE("invalid patterns are refused, and the error names the position") {
  auto problem = [](const char* pattern) {
    auto found = check_pattern(json::parse(pattern));
    return found ? found->pointer + ": " + found->message : "";
  };
  CHECK(problem(R"({"a":{"$gte":3},"b":[{"$in":["x"]}]})") == "");
  CHECK(problem(R"({"a":{"$gtt":3}})") ==
        "/a/$gtt: unknown operator \"$gtt\" (known: $all, $allowsNode, $any, $exists, $gt, $gte, $in, $lt, $lte, "
        "$ne, $none, $refusesNode, $regex, $schedule, $size)");
  CHECK(problem(R"({"a":[{"$gt":1,"b":2}]})") == "/a/0/$gt: \"$gt\" cannot be combined with plain keys");
  CHECK(problem(R"({"a":{"$gt":"soon"}})") == "/a/$gt: $gt takes a number, a quantity or a time, it is \"soon\"");
  CHECK(problem(R"({"a":{"$regex":"("}})") == "/a/$regex: \"(\" is not a valid regular expression (ECMAScript)");
  CHECK(problem(R"({"a":{"$exists":1}})") == "/a/$exists: $exists takes true or false, it is 1");
  CHECK(problem(R"({"a/b":{"$in":[]}})") == "/a~1b/$in: $in takes a list that is not empty");
  CHECK(problem(R"({"a":{"$schedule":"61 * * * *"}})").starts_with("/a/$schedule: $schedule takes the schedule"));
  CHECK(problem(R"({"a":{"$schedule":5}})").ends_with("it is 5"));
  for (const std::string node : {R"("big")", R"({"labels":{}})", R"({"name":"a","label":{}})",
                                 R"({"name":"a","labels":{"b":1}})", R"({"name":"a","taints":[{"key":"b"}]})"}) {
    CHECK_MESSAGE(problem((R"({"$allowsNode":)" + node + "}").c_str()).contains("takes a node such as"), node);
  }
  CHECK(check_count(json(-1)) == "must not be negative");
  CHECK(check_count(json("x")) == "must be a whole number or operators like {$gte: 3}, it is \"x\"");
  CHECK(check_count(json::parse(R"({"$gte":1,"$lte":3})")) == "");
}

}  // namespace
}  // namespace kubeloop::simulator
