// How --fault-each-write compares the objects of a run with those of two runs without faults.
#include <doctest/doctest.h>

#include <string>
#include <utility>
#include <vector>

#include "apiserver/faults/change_pattern.hpp"
#include "features/operators/each-write/creations.hpp"
#include "features/operators/each-write/final_objects.hpp"

namespace kubeloop::simulator {
namespace {

using ComparedTexts = std::vector<std::string>;

// `key` lacks the namespace: "pods/web".
RunObject made_by_program(const std::string& key, const std::string& fields = "{}") {
  const std::string name = key.substr(key.find('/') + 1);
  RunObject made{.key = key.substr(0, key.find('/')) + "/default/" + name,
                 .object = nlohmann::json::parse(fields),
                 .creator = RunObject::Creator::kProgram,
                 .is_written = true};
  made.object["metadata"]["name"] = name;
  made.object["metadata"]["uid"] = "uid-of-it";
  return made;
}

RunObject deleted_again(RunObject object) {
  object.is_deleted = true;
  return object;
}

RunObject pod_with_annotation(const std::string& text) {
  RunObject pod = made_by_program("pods/web");
  pod.object["metadata"]["annotations"]["example.com/last"] = text;
  return pod;
}

ComparedTexts compared_runs(const RunObjects& first, const RunObjects& second, const RunObjects& faulted) {
  const NamePatterns learned = learn_name_patterns(first, second);
  const RandomNames expected(first, learned);
  const RandomNames found(faulted, learned);
  ComparedTexts texts;
  for (const auto& difference : final_differences(final_objects(first, expected), final_objects(faulted, found)))
    texts.push_back(difference.text());
  if (!texts.empty()) return texts;
  for (const auto& difference : creation_differences(count_creations(first, expected), count_creations(faulted, found)))
    texts.push_back(difference.text());
  return texts;
}

ComparedTexts compared_runs(const RunObjects& usual, const RunObjects& faulted) {
  return compared_runs(usual, usual, faulted);
}

TEST_CASE("run comparison: a random name is hidden in other names, labels, keys and values") {
  const auto run = [](const std::string& id) {
    return RunObjects{
        made_by_program("pods/blog-" + id, R"({"metadata":{"labels":{"id":")" + id + R"("}}})"),
        made_by_program("pods/blog-front"),
        made_by_program("pods/blog-" + id + "-worker-" + id.substr(2) + "xy",
                        R"({"metadata":{"generateName":"blog-)" + id + R"(-worker-"}})"),
        made_by_program("configmaps/hosts", R"({"data":{"blog-)" + id + R"(":"http://blog-)" + id + R"(.default"}})")};
  };
  CHECK(compared_runs(run("aaaaa"), run("bbbbb"), run("ccccc")).empty());
  RunObjects twice = run("ccccc");
  twice.push_back(made_by_program("pods/blog-ddddd"));
  CHECK(compared_runs(run("aaaaa"), run("bbbbb"), twice) ==
        ComparedTexts{"pods/default/blog-*: there are 2 instead of 1"});
  RunObjects dangling = run("ccccc");
  dangling.back().object["data"]["blog-ccccc"] = "http://blog-eeeee.default";
  CHECK(compared_runs(run("aaaaa"), run("bbbbb"), dangling) ==
        ComparedTexts{R"(configmaps/default/hosts: data.blog-* is "http://blog-eeeee.default" instead of )"
                      R"("http://blog-*.default")"});
}

TEST_CASE("run comparison: objects with wholly random names are matched by owner and labels") {
  const auto page = [](const std::string& name, const std::string& site, const std::string& text) {
    RunObject made = made_by_program("configmaps/" + name, R"({"metadata":{"ownerReferences":[{"kind":"Site"}]}})");
    made.object["metadata"]["ownerReferences"][0]["name"] = site;
    made.object["data"]["text"] = text;
    return made;
  };
  const RunObjects first{page("aaaaa", "blog", "hi"), page("bbbbb", "wiki", "ho")};
  const RunObjects second{page("ddddd", "blog", "hi"), page("ccccc", "wiki", "ho")};
  CHECK(compared_runs(first, second, {page("fffff", "blog", "hi"), page("eeeee", "wiki", "ho")}).empty());
  CHECK(compared_runs(first, second, {page("fffff", "blog", "ho"), page("eeeee", "wiki", "hi")}) ==
        ComparedTexts{R"(configmaps/default/* (Site/blog): data.text is "ho" instead of "hi")",
                      R"(configmaps/default/* (Site/wiki): data.text is "hi" instead of "ho")"});
  CHECK(compared_runs(first, second, {page("fffff", "blog", "hi"), page("eeeee", "blog", "ho")}).back() ==
        R"(configmaps/default/*: metadata.ownerReferences[wiki].name is not set instead of "wiki")");
}

TEST_CASE("run comparison: a name that never varies must stay, unless it has a time in it") {
  CHECK(compared_runs({made_by_program("pods/blog-one")}, {made_by_program("pods/blog-two")}) ==
        ComparedTexts{"pods/default/blog-one is missing", "pods/default/blog-two is left over"});
  CHECK(compared_runs({made_by_program("jobs/tick-29981234")}, {made_by_program("jobs/tick-29981235")}).empty());
}

TEST_CASE("run comparison: a copy of an address is hidden") {
  const auto run = [](const std::string& ip) {
    return RunObjects{made_by_program("pods/web", R"({"status":{"podIP":")" + ip + R"("}})"),
                      made_by_program("configmaps/hosts", R"({"data":{"web":")" + ip + R"(:80"}})")};
  };
  CHECK(compared_runs(run("10.244.0.2"), run("10.244.1.17")).empty());
}

TEST_CASE("run comparison: JSON in an annotation is compared like the object") {
  const RunObjects usual{pod_with_annotation(R"({"spec":{"priority":1}})")};
  const std::string where = "pods/default/web: metadata.annotations[example.com/last]";
  CHECK(compared_runs(usual, {pod_with_annotation(R"({"status":{"phase":"Running"},
                                                      "spec":{"nodeName":"node-1","priority":1}})")})
            .empty());
  CHECK(compared_runs(usual, {pod_with_annotation(R"({"spec":{"priority":2}})")}) ==
        ComparedTexts{where + ".spec.priority is 2 instead of 1"});
  CHECK(compared_runs(usual, {made_by_program("pods/web")}) == ComparedTexts{where + " is not set instead of JSON"});
  const std::string deep = R"({"a":)" + std::string(100000, '[') + std::string(100000, ']') + "}";
  CHECK(compared_runs(usual, {pod_with_annotation(deep)}).size() == 1);
}

TEST_CASE("run comparison: long values are shown where they differ") {
  const std::string before = std::string(300, 'a');
  const std::string shown = "..." + before.substr(0, 24);
  CHECK(compared_runs({pod_with_annotation(before + "1")}, {pod_with_annotation(before + "2" + before)}) ==
        ComparedTexts{"pods/default/web: metadata.annotations[example.com/last] is " + shown + "2" +
                      before.substr(0, 55) + "... instead of " + shown + "1\""});
}

TEST_CASE("run comparison: what is created twice counts, also through a controller") {
  const RunObject job = made_by_program("jobs/migrate");
  CHECK(compared_runs({job}, {deleted_again(job), job}) ==
        ComparedTexts{"jobs/default/migrate: 2 created and 1 deleted, but 1 and 0 without faults"});
  RunObject pod = made_by_program("pods/migrate-abc", R"({"metadata":{"ownerReferences":[{"uid":"uid-of-it"}]}})");
  pod.object["metadata"]["uid"] = "another";
  pod.creator = RunObject::Creator::kControlPlane;
  pod.is_written = false;
  CHECK(compared_runs({job, pod}, {job, deleted_again(pod), pod}) ==
        ComparedTexts{"pods of jobs/default/migrate: 2 created and 1 deleted, but 1 and 0 without faults"});
  const CreationDifference pods{.objects = "pods of jobs/default/migrate"};
  CHECK(pods.is_of("pods"));
  CHECK(pods.is_of("jobs"));
  CHECK_FALSE(pods.is_of("job"));
}

TEST_CASE("run comparison: a wildcard stands for exactly one word") {
  CHECK(fits_word_pattern("create pods/a-%", "create pods/a-x1"));
  CHECK(fits_word_pattern("create pods/a-%-%", "create pods/a-x1-*"));
  CHECK_FALSE(fits_word_pattern("create pods/a-%", "create pods/a-"));
  CHECK_FALSE(fits_word_pattern("update pods/a-%", "update pods/a-x1/status"));
  CHECK_FALSE(fits_word_pattern("create pods/a-*", "create pods/a-x1"));
}

}  // namespace
}  // namespace kubeloop::simulator
