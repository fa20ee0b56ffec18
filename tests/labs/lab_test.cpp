// Tests labs without a cluster: the errors in their files, the checks that only labs have, points, results, and how an
// exam draws its tasks.
#include <doctest/doctest.h>

#include <filesystem>
#include <fstream>

#include "features/labs/attempt.hpp"
#include "features/labs/daemons/handover.hpp"
#include "features/labs/grading/judge.hpp"
#include "features/labs/grading/stored_corefile.hpp"
#include "features/labs/learner/coverage.hpp"
#include "features/labs/results/class_report.hpp"
#include "features/labs/results/csv.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "tests/support/command.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::lab {
namespace {

using nlohmann::json;
using Files = std::map<std::string, std::string>;

std::string setup_with(const std::string& steps) {
  return "apiVersion: kubeloop.dev/v1\nkind: Scenario\nmetadata: {name: s}\nspec:\n  steps:\n" + steps;
}

// A small lab, with some of its files replaced.
Result<Lab> lab_with(Files files, std::uint64_t seed = 1) {
  files.insert({{"lab.yaml",
                 "title: T\nlevel: beginner\nminutes: 1\npoints: 10\ntracks: [{exam: cka, domain: troubleshooting, "
                 "objective: services}]\nvariables: {port: {from: 1000, to: 9999}}\n"},
                {"setup.yaml", setup_with("  - sleep: 1s\n")},
                {"task.md", "Use {{port}}, not {{.port}}{{end}}.\n"},
                {"checks.yaml", "checks:\n- {name: a, say: b, object: pod/web}\n"},
                {"hints.md", "## One (1 point)\nLook.\n## Two (2 points)\nLook again.\n"},
                {"solution.sh", "true\n"},
                {"debrief.md", "So it was.\n"}});
  const tests::TemporaryFolder folder;
  std::filesystem::create_directory(folder.path() + "/small");
  for (const auto& [name, text] : files) {
    std::filesystem::create_directories(std::filesystem::path(folder.path() + "/small/" + name).parent_path());
    if (text != "missing") std::ofstream(folder.path() + "/small/" + name) << text;
  }
  static const auto kCatalogue = load_catalogue({source_folder() + "/labs"}).value();
  return load_lab(folder.path() + "/small", seed, &kCatalogue.tracks);
}

template <class T>
T check_of(const std::string& text) {
  const auto lab =
      lab_with({{"checks.yaml", "checks:\n- {name: a, say: b, " + text + "}\n- {name: c, say: d, object: pod/web}\n"}});
  REQUIRE_MESSAGE(lab.has_value(), lab.error().message());
  return std::get<T>(lab->checks[0].what);
}

json web_pod(const std::string& patch = "{}") {
  json pod = R"({"metadata": {"name": "web", "namespace": "default", "uid": "1", "labels": {"a": "b"}},
    "spec": {"containers": [{"image": "x"}]}, "status": {"podIP": "10.0.0.2"}})"_json;
  pod.merge_patch(json::parse(patch));
  return pod;
}

simulator::ClusterView view_with(const json& pod) {
  simulator::ClusterView view;
  view.put("pods", pod);
  return view;
}

}  // namespace

TEST_CASE("a broken lab gives one line with the file and the place") {
  const std::array<std::string, 3> cases[] = {
      {"checks.yaml", "checks:\n- {name: a, say: b, objct: pod/web}\n", "checks.yaml:2:"},
      {"checks.yaml", "checks:\n- {name: a, object: pod/web}\n", "\"say\""},
      {"checks.yaml", "checks: []\n", "checks.yaml:1:"},
      {"checks.yaml", "checks: [\n", "checks.yaml:2"},
      {"checks.yaml", "checks:\n- {name: a, say: b, untouched: {objects: nodes}}\n", "no check gives points"},
      {"checks.yaml", "checks:\n- {name: a, say: b, answer: {file: ../x, equals: z}}\n",
       "must be in the working directory"},
      {"checks.yaml", "checks:\n- {name: a, say: b, answer: 5}\n- {name: c, say: d, history: {always: 1}}\n",
       "checks.yaml:2:"},
      {"lab.yaml", "title: T\nlevel: beginner\nminutes: 1\npoints: 9\ntracks: [{exam: cka, domain: x, objective: z}]\n",
       "lab.yaml:5:"},
      {"checks.yaml", "checks:\n- {name: a, say: b, onNode: {node: n1}}\n", "\"run\""},
      {"checks.yaml", "checks:\n- {name: a, say: b, answer: {file: f, lacks: '('}}\n", "no valid regular expression"},
      {"checks.yaml", "checks:\n- {name: a, say: b, admits: {object: pod/web}}\n", "must be a manifest"},
      {"nodes/node-1.sh", "true\necho {{prot}}\n", "nodes/node-1.sh:2: lab.yaml has no variable"},
      {"checks.yaml", "checks:\n- {name: a, say: b, object: pod/a, also: [{object: pod/b}]}\n", "\"say\""},
      {"checks.yaml", "checks:\n- {name: a, say: b, object: pod/a, also: [{say: c, history: {kept: pod/b}}]}\n",
       "must be a check of its own"},
      {"checks.yaml", "checks:\n- {name: a, say: b, object: pod/a, also: [{say: c, answer: {file: /x, equals: z}}]}\n",
       "must be in the working directory"},
      {"lab.yaml", "- 1\n", "lab.yaml:1:"},
      {"task.md", "One\n{{prot}}\n", "task.md:2: lab.yaml has no variable \"prot\""},
      {"hints.md", "\n## Free\n", "hints.md:2: a hint says what it costs"},
      {"debrief.md", " \n", "debrief.md:1: the file is empty"},
      {"solution.sh", "missing", "solution.sh"}};
  for (const auto& [file, text, expected] : cases) {
    const auto lab = lab_with({{file, text}});
    REQUIRE_MESSAGE(!lab, text);
    CHECK_MESSAGE(lab.error().message().contains(expected), lab.error().message());
    CHECK_FALSE(lab.error().message().contains('\n'));
  }
  const auto failing = lab_with({{"setup.yaml", setup_with("  - sleep: 1s\n  - assert: {object: pod/web}\n")}});
  CHECK(run_setup(*failing, 1, WallTime(500'000h)).error().message().contains("setup.yaml:7: this step fails"));
}

TEST_CASE("the seed draws the variables, and files may come from Windows") {
  CHECK(lab_with({}, 1)->task == lab_with({}, 1)->task);
  CHECK(lab_with({}, 1)->task != lab_with({}, 2)->task);
  CHECK(lab_with({})->task.ends_with(", not {{.port}}{{end}}.\n"));
  CHECK(lab_with({{"hints.md", "\xEF\xBB\xBF## One (3 points)\r\nLook.\r\n"}})->hints.at(0).cost == 3);
}

TEST_CASE("a setup ends at the present, also when it waits longer than it says") {
  const WallTime now(500'000h);
  const auto lab = lab_with(
      {{"setup.yaml", setup_with("  - sleep: 10s\n  - sustained: {object: node/node-1, for: 3m, within: 9m}\n")}});
  const auto view = parse_start(start_text(run_setup(*lab, 1, now).value())).value();
  const auto renewed =
      api::parse_time(simulator::text_at(*view.find("leases", "kube-node-lease/node-1"), {"spec", "renewTime"}));
  CHECK(*renewed <= now);
  CHECK(*renewed > now - 15s);
  CHECK_FALSE(view.find("leases", "kube-system/kube-scheduler"));
}

TEST_CASE("answers are compared as people write them") {
  const std::array<std::string, 3> cases[] = {
      {"equals: 8080", " 8080\r\n\n", ""},
      {"equals: 8080", "80", "f says \"80\""},
      {"equals: 8080", "\n", "f is empty"},
      {"matches: 'disk .* full'", "error: disk a is full", ""},
      {"lacks: root", "USER app", ""},
      {"matches: USER, lacks: root", "USER root", "f has something that must not be in it"},
      {"set: [a, b]", "b, a\na", ""},
      {"set: [a, b]", "a", "f lacks 1 of the entries"},
      {"set: [a, b]", "a b c", "\"c\" does not belong in f"},
      {"json: {a: 1, b: [2]}", "{\"b\": [2],\n \"a\": 1}", ""},
      {"json: {a: 1}", "a: 1", "f is not JSON"},
      {"values: {objects: pods, field: status.podIP}", "10.0.0.2", ""}};
  for (const auto& [rule, text, problem] : cases) {
    CHECK(answer_problem(check_of<AnswerCheck>("answer: {file: f, " + rule + "}"), text, view_with(web_pod())) ==
          problem);
  }
  const std::string long_log = std::string(500'000, 'a') + " secret";
  CHECK(answer_problem(check_of<AnswerCheck>("answer: {file: f, lacks: 'a.*secret'}"), long_log, {}) ==
        "f has something that must not be in it");
  const auto question = check_of<Question>("question: {ask: Why, right: No CPU, wrong: [No image, A taint]}");
  CHECK(find_choice(question, "B").value() == question.choices[1]);
  for (const std::string& form : {std::string("b."), std::string(" (b)"), "b) " + question.choices[1] + ". "})
    CHECK(find_choice(question, form).value() == question.choices[1]);
  CHECK(find_choice(question, "cpu").value() == "No CPU");
  CHECK_FALSE(find_choice(question, "no"));
  CHECK_FALSE(find_choice(question, "d"));
}

TEST_CASE("constraints see what was changed, replaced, or wrong for a moment") {
  const auto start = view_with(web_pod());
  const auto untouched = check_of<UntouchedCheck>("untouched: {objects: pods, allow: [spec.containers.0.image]}");
  auto after = [&](const std::string& patch) { return untouched_problem(untouched, start, view_with(web_pod(patch))); };
  CHECK(after(R"({"status": {"podIP": "z"}, "spec": {"containers": [{"image": "z"}]}})") == "");
  CHECK(after(R"({"metadata": {"labels": null}})") == "Pod default/web has changed at metadata.labels.a");
  CHECK(after(R"({"spec": {"nodeName": "n"}})") == "Pod default/web has changed at spec.nodeName");
  CHECK(after(R"({"spec": {"tolerations": [{}]}})") == "Pod default/web has changed at spec.tolerations.0");
  CHECK(untouched_problem(untouched, start, {}) == "Pod default/web was deleted");
  CHECK(kept_problem(check_of<KeptCheck>("history: {kept: pod/web}"), start,
                     view_with(web_pod(R"({"metadata": {"uid": "2"}})"))) ==
        "Pod default/web was deleted and created again");
  const auto always = check_of<HistoryCheck>("history: {always: {object: pod/web}}");
  CHECK(history_problem(always, start, {{5, "pods", web_pod(), false}}) == "");
  CHECK(history_problem(always, start, {{6, "pods", web_pod(), false}, {5, "pods", web_pod(), true}}) != "");
}

TEST_CASE("untouched can forbid additions, and changes that were undone") {
  const auto start = view_with(web_pod());
  const auto other = web_pod(R"({"metadata": {"name": "other"}})"), moved = web_pod(R"({"spec": {"nodeName": "n"}})");
  const auto open = check_of<UntouchedCheck>("untouched: {objects: pods, always: true}");
  const auto closed = check_of<UntouchedCheck>("untouched: {objects: pods, additions: false}");
  CHECK(untouched_problem(closed, {}, {}) == "");
  CHECK(untouched_problem(closed, {}, view_with(other)) == "Pod default/other was added");
  CHECK(history_problem(open, start, {{5, "pods", other}, {6, "pods", other, true}, {7, "pods", web_pod()}}) == "");
  CHECK(history_problem(closed, start, {{5, "pods", other}}) == "at one moment, Pod default/other was added");
  CHECK(history_problem(open, start, {{5, "pods", moved}, {6, "pods", web_pod()}}).ends_with("at spec.nodeName"));
  const auto tainted = [&](const std::string& key) {
    return history_problem(open, start, {{5, "pods", web_pod(R"({"spec": {"taints": [{"key": ")" + key + "\"}]}}")}});
  };
  CHECK(tainted("node.kubernetes.io/unreachable") == "");
  CHECK(tainted("mine").ends_with("at spec.taints.0.key"));
  CHECK(history_problem(open, start, {{5, "pods", web_pod(), true}}).ends_with("was deleted"));
}

TEST_CASE("untouched can protect annotations, except those of kubectl apply and of the simulation") {
  const auto with = [](const char* check, const std::string& key) {
    const auto annotated = web_pod(R"({"metadata": {"annotations": {")" + key + R"(": "x"}}})");
    return untouched_problem(check_of<UntouchedCheck>(check), view_with(web_pod()), view_with(annotated));
  };
  const char* const strict = "untouched: {objects: pods, annotations: false}";
  CHECK(with("untouched: {objects: pods}", "note") == "");
  CHECK(with(strict, "note").ends_with("has changed at metadata.annotations.note"));
  CHECK(with(strict, "kubectl.kubernetes.io/last-applied-configuration") == "");
  CHECK(with(strict, "kubeloop.dev/served-at") == "");
}

TEST_CASE("a compared Corefile is the mounted one, and CoreDNS must be able to load it") {
  const auto workload = nlohmann::json::parse(R"({"metadata": {"namespace": "a", "name": "dns"},
      "spec": {"template": {"metadata": {"labels": {"app": "dns"}}, "spec": {
      "containers": [{"args": ["-conf", "/etc/dns/Corefile"],
                      "volumeMounts": [{"name": "v", "mountPath": "/etc/dns"}]}],
      "volumes": [{"name": "v", "configMap": {"name": "b", "items": [{"key": "k", "path": "Corefile"}]}}]}}}})");
  const auto of = [&workload](const char* key, const char* text) {
    simulator::ClusterView view;
    view.put("configmaps", {{"metadata", {{"namespace", "a"}, {"name", "b"}}}, {"data", {{key, text}}}});
    view.put("deployments", workload);
    return read_stored_corefile({{"metadata", {{"namespace", "a"}}}, {"spec", {{"selector", {{"app", "dns"}}}}}}, view);
  };
  const auto blocks = of("k", ".:53 {\n forward . /etc/resolv.conf\n}\n").value();
  CHECK(blocks.at(0)["zones"].dump() == R"(["."])");
  CHECK(blocks.at(0)["forwards"] == true);
  CHECK(of("k", "(s) {\n loop\n}\n. {\n cache\n import s\n}\n").value()[0]["plugins"].dump() == R"(["cache","loop"])");
  CHECK(blocks.at(0)["kubernetes"].empty());
  CHECK(of("k", ".:53 {\n logs\n}\n").error().message().contains("Unknown directive 'logs'"));
  CHECK(of("Corefile", "").error().message() == "no ConfigMap provides /etc/dns/Corefile");
}

TEST_CASE("weights give points, hints cost some, a broken constraint voids all, and a changed result is noticed") {
  const auto lab = lab_with({{"checks.yaml",
                              "checks:\n- {name: <a>, say: b, points: 2, object: pod/a}\n- {name: c, say: d, object: "
                              "pod/b}\n- {name: e, say: f, untouched: {objects: nodes}}\n"}})
                       .value();
  CHECK(score(lab, {"", "x", ""}, 0).points == 6.6);
  CHECK(score(lab, {"", "x", ""}, 0).checks[1].detail == "");
  CHECK(score(lab, {"", "", ""}, 2).points == 7);
  CHECK(score(lab, {"x", "x", ""}, 1).points == 0);
  CHECK(score(lab, {"", "", "x"}, 0).points == 0);
  const Outcome half{.id = "small", .learner = "=ada", .tasks = {score(lab, {"", "x", ""}, 0)}};
  Outcome whole{.id = "small", .learner = "bob", .tasks = {score(lab, {"", "", ""}, 0)}};
  CHECK(to_csv(class_table({half, whole})) ==
        "\"LEARNER\",\"small\"\n\"'=ada\",\"66%\"\n\"bob\",\"100%\"\n\"(mean)\",\"83%\"\n");
  CHECK(to_html(half).contains("&lt;a>"));
  std::string text = to_json_text(half);
  CHECK(parse_outcome(text)->percent() == 66);
  CHECK_FALSE(parse_outcome(text.replace(text.find("6.6"), 3, "9.9")));
  whole.pass_percent = 66;
  CHECK(whole.is_passed());
  whole.seconds_late = 100;
  CHECK_FALSE(whole.is_passed());
}

TEST_CASE("nodes/ has files and a script for each node, and other files there are left to the setup") {
  const auto lab = lab_with({{"nodes/node-1/etc/app/port", "{{port}}"},
                             {"nodes/node-1/tool", "#!/bin/sh\n"},
                             {"nodes/n{{port}}.sh", "true"},
                             {"nodes/big.yaml", "kind: Node"}})
                       .value();
  const std::string& port = lab.variables.at("port");
  CHECK(lab.nodes.size() == 2);
  CHECK(lab.nodes.at("n" + port).script == "true");
  const auto& files = lab.nodes.at("node-1").files;
  CHECK(files.contains("/etc/app/"));
  CHECK(files.at("/etc/app/port").bytes == port);
  CHECK_FALSE(files.at("/etc/app/port").is_executable);
  CHECK(files.at("/tool").is_executable);
}

TEST_CASE("a command on a node must succeed and print what is expected, and a refusal must be the one that is meant") {
  const auto command = check_of<NodeCheck>("onNode: {node: n1, run: cat f, equals: 7}");
  CHECK(node_problem(command, 0, " 7\n", "noise") == "");
  CHECK(node_problem(command, 0, "77", "") == "on n1, the command prints \"77\"");
  CHECK(node_problem(command, 1, "7", "no f\n") == "on n1, the command exits with code 1: \"no f\"");
  CHECK(node_problem(check_of<NodeCheck>("onNode: {node: n1, run: cat f, matches: 'a+b'}"), 0, "b", "") != "");
  const auto refuses = check_of<AdmissionCheck>("refuses: {object: {apiVersion: v1, kind: Pod}, message: violates}");
  CHECK(admission_problem(refuses, failure(403, "Forbidden", "it violates a rule")) == "");
  CHECK(admission_problem(refuses, failure(403, "Forbidden", "no quota")) == "the API server says: no quota");
  CHECK(admission_problem(refuses, failure(409, "AlreadyExists", "violates")) == "the API server admits it");
  const auto any_refusal = check_of<AdmissionCheck>("refuses: {object: {apiVersion: v1, kind: Pod}}");
  CHECK(admission_problem(any_refusal, failure(404, "NotFound", "no such namespace")) != "");
}

TEST_CASE("a check that cannot be judged earns nothing, and such a constraint voids nothing") {
  const auto lab = lab_with({{"checks.yaml",
                              "checks:\n- {name: a, say: b, onNode: {node: n1, run: ls}}\n- {name: c, say: d, object: "
                              "pod/b}\n- {name: e, say: f, untouched: {objects: nodes}}\n"}})
                       .value();
  const Result<std::string> unknown = failure(503, "", "it is down");
  CHECK(to_text(score_found(lab, {std::string(), unknown, unknown}, 0), false) ==
        " ✓ a\n ✗ d\n ? Constraint: e\n   (not judged: it is down)\n5 of 10 points\n");
}

TEST_CASE("the result of an exam has the tasks and debriefs, and that of a lab keeps its format") {
  Outcome outcome{.id = "exam-cka", .pass_percent = 66, .tasks = {{.id = "a", .title = "A", .max_points = 5}}};
  CHECK(json::parse(to_json_text(outcome))["format"] == 1);
  outcome.tasks[0].task = "Mend <it>.\n";
  outcome.tasks[0].debrief = "## Why\nBecause.\n";
  CHECK(to_text(outcome, false).starts_with("0 % in 0 min 0 s: not passed (pass mark: 66 %)\n\nTASK  LAB"));
  CHECK(to_text(outcome, false)
            .contains("\nTask 1: A (a)\n\n    Mend <it>.\n\n0 of 5 points: the task was not opened\n\n    ## Why\n"));
  CHECK(to_html(outcome).contains("Mend &lt;it>."));
  CHECK(to_html(outcome).contains("Because."));
  CHECK(json::parse(to_json_text(outcome))["format"] == 2);
  CHECK(parse_outcome(to_json_text(outcome)).value().tasks[0].debrief == outcome.tasks[0].debrief);
}

TEST_CASE("the result of an exam has the time, the solution and the page of each task, as text") {
  Outcome outcome{.pass_percent = 66, .tasks = {{.id = "a", .max_points = 5, .checks = {{.sentence = "Wrong."}}}}};
  TaskResult& task = outcome.tasks[0];
  task.seconds = 125;
  task.solution = "# Why.\ncat <b>\n";
  task.debrief = "## Why\nUse `<i>`.\n";
  task.docs = "https://example.test/a&b";
  CHECK(to_text(outcome, false).contains("Time taken: 2 min 5 s\n\nA solution:\n    # Why.\n    cat <b>\n"));
  CHECK(to_text(outcome, false).contains("Documentation: https://example.test/a&b\n"));
  CHECK(to_html(outcome).contains("<pre># Why.\ncat &lt;b>\n</pre>"));
  CHECK(to_html(outcome).contains("<h3>Why</h3><p>Use <code>&lt;i></code>.</p>"));
  task.debrief = "<img src=a onerror=b>\n\n2. [c](javascript:d)\n";
  CHECK(to_html(outcome).contains(
      R"html(<p>&lt;img src=a onerror=b></p><ol start="2"><li><p>c (javascript:d)</p>)html"));
  CHECK(to_html(outcome).contains(R"(href="https://example.test/a&amp;b")"));
  CHECK(json::parse(to_json_text(outcome))["format"] == 5);
  CHECK(parse_outcome(to_json_text(outcome)).value().tasks[0].seconds == 125);
  for (const char* hostile : {"javascript:alert(1)", "https://a\" onclick=\"alert(1)"}) {
    task.docs = hostile;
    CHECK_FALSE(to_html(outcome).contains("alert"));
  }
}

TEST_CASE("the coverage counts objectives, and only its JSON has percentages for them") {
  Catalogue catalogue;
  auto& domains = catalogue.tracks["x"].domains;
  domains["small"] = {"Small", 20, {{"half", {.title = "Half", .partly = "No B."}}}};
  domains["tall"] = {"Tall", 80};
  domains["tall"].objectives = {
      {"a", {.title = "A", .formerly = {"old"}}}, {"b", {.title = "B"}}, {"c", {.title = "C", .unavailable = "No C."}}};
  catalogue.labs["one"].objectives = {{"x", "tall", "old"}, {"x", "small", "half"}};
  catalogue.labs["two"].objectives = {{"x", "tall", "a"}, {"y", "tall", "b"}};
  CHECK(coverage_text(coverage_of(catalogue)) == R"( (x)
  Tall (tall, weight 80 %)
    A (a)
      one, two
    B (b)
      No lab yet.
    C (c)
      Cannot be practiced here. No C.
  Small (small, weight 20 %)
    Half (half)
      Only in part. No B.
      one

x: 2 of 4 objectives have a lab, 1 of them only in part
A lab trains a part of its objective. The real exam can ask for other parts.
)");
  CHECK(coverage_json(coverage_of(catalogue))["exams"][0]["percentWithLab"] == 36.7);
}

TEST_CASE("each of our labs has another right solution and a wrong one") {
  for (const auto& folder : lab_folders(source_folder() + "/labs")) {
    const auto solutions = load_other_solutions(load_lab(folder, 1).value());
    REQUIRE_MESSAGE(solutions.has_value(), solutions.error().message());
    const auto right = std::ranges::count_if(*solutions, &Solution::is_right);
    CHECK_MESSAGE((right > 0 && right < std::ssize(*solutions)), folder);
  }
}

TEST_CASE("all our labs start with other seeds too, and each constraint says how to break it") {
  const auto catalogue = load_catalogue({source_folder() + "/labs"}).value();
  CHECK(catalogue.broken.empty());
  CHECK(catalogue.labs.size() >= 25);
  int turn = 0;
  for (const auto& [id, info] : catalogue.labs) {
    const bool is_started = turn++ % effort(5, 1) == 0;  // the suite of each lab starts it with seed 1
    for (std::uint64_t seed = 2; seed < (is_thorough() ? 32 : 3); ++seed) {
      const auto lab = load_lab(info.folder, seed);
      REQUIRE_MESSAGE(lab.has_value(), lab.error().message());
      for (const auto& check : lab->checks) {
        if (std::holds_alternative<HealthCheck>(check.what)) continue;  // has no brokenBy; health_test.cpp breaks it
        CHECK_MESSAGE((check.weight > 0 || !check.broken_by.empty()), lab->id);
      }
      if (!is_started) continue;
      const auto situation = run_setup(*lab, seed, WallTime(500'000h));
      if (!situation) FAIL_CHECK("seed ", seed, ": ", situation.error().message());
      if (lab->play.empty()) continue;
      if (const auto played = run_play(*lab, seed); !played) FAIL_CHECK("seed ", seed, ": ", played.error().message());
    }
  }
}

}  // namespace kubeloop::lab
