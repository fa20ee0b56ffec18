// Tests that the JSON schemas of labs and cluster files describe the same files as their parsers.
#include "kubeloop/editor_schemas.hpp"

#include <doctest/doctest.h>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/labs/lab.hpp"
#include "scenario-runner/language/cluster_file.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/parse.hpp"
#include "tests/scenario-runner/samples.hpp"

namespace kubeloop::cli {
namespace {

using simulator::KeysByMapping;

// A schema beside its parser.
class SchemaTrial {
 public:
  explicit SchemaTrial(std::string name)
      : name_(std::move(name)), schema_(nlohmann::json::parse(editor_schema(name_))) {}

  // Both must accept the text. `path` is where it would lie.
  void accepts(const std::string& text, const std::string& path = "x.yaml") {
    const auto [by_parser, by_schema] = problems(text, path);
    CHECK_MESSAGE(by_parser == "", path, "\n", text);
    CHECK_MESSAGE(by_schema == "", path);
  }
  void refuses(const std::string& text) {
    const auto [by_parser, by_schema] = problems(text, "x.yaml");
    CHECK_MESSAGE(by_parser != "", text);
    CHECK_MESSAGE(by_schema != "", text);
  }

  // The keys that the parser has looked for in all texts so far, with those that the schema's own file has. Those of
  // the mappings that it shares with scenarios have a test of their own. `free` mappings have names that users choose.
  void compare_keys(const std::set<std::string>& free) {
    KeysByMapping own, all;
    const std::string source = tests::read_text(fmt::format("{}/docs/{}.schema.json", source_folder(), name_));
    simulator::collect_keys(nlohmann::json::parse(source), own);
    simulator::collect_keys(schema_, all);
    for (const auto& [what, keys] : own)
      CHECK_MESSAGE(fmt::to_string(fmt::join(known[what], " ")) == fmt::to_string(fmt::join(keys, " ")), what);
    for (const auto& [what, keys] : known) CHECK_MESSAGE((all.contains(what) || free.contains(what)), what);
  }

  KeysByMapping known;
  simulator::Definitions definitions;  // the custom kinds that the next text may name

 private:
  std::pair<std::string, std::string> problems(const std::string& text, const std::string& path) {
    const auto document = simulator::read_scenario_document(path, text);
    REQUIRE_MESSAGE(document.has_value(), text);
    simulator::Source source(path, *document);
    source.definitions = definitions;
    if (name_ == "lab") lab::parse_lab_info(source);
    if (name_ == "checks") lab::parse_lab_checks(source, Rng(1));
    if (name_ == "cluster") simulator::read_cluster_file(source);
    for (const auto& [what, keys] : source.known_keys()) known[what].insert(keys.begin(), keys.end());
    const auto by_schema = simulator::validate(schema_, simulator::as_editors_read(document->value));
    return {source.first_error().value_or(Status()).message(), fmt::to_string(fmt::join(by_schema, "\n"))};
  }

  std::string name_;
  nlohmann::json schema_;
};

const lab::Catalogue& built_in_labs() {
  static const auto kCatalogue = lab::load_catalogue({source_folder() + "/labs"}).value();
  return kCatalogue;
}

std::string file_with_values(const lab::LabInfo& info, const std::string& file) {
  std::string text = tests::read_text(info.folder + "/" + file);
  for (const auto& [name, value] : info.variables) {
    const std::string mark = fmt::format("{{{{{}}}}}", name);
    for (auto at = text.find(mark); at != std::string::npos; at = text.find(mark, at))
      text.replace(at, mark.size(), value);
  }
  return text;
}

TEST_CASE("the schema of lab.yaml agrees with its parser, and accepts all built-in labs") {
  SchemaTrial trial("lab");
  REQUIRE(built_in_labs().labs.size() > 100);
  for (const auto& [id, info] : built_in_labs().labs) trial.accepts(tests::read_text(info.folder + "/lab.yaml"), id);
  const std::string head = "title: T\npoints: 10\ntracks: [{exam: a, domain: b, objective: c}]\n";
  trial.accepts(head + "level: advanced\nminutes: 600\n");
  for (const char* rest : {"level: advanced", "level: hard\nminutes: 1", "level: advanced\nminutes: 601",
                           "level: advanced\nminutes: 1\nvariables: {a: {from: 1}}",
                           "level: advanced\nminutes: 1\nneeds: helm", "level: advanced\nminutes: 1\nkubeadmin: true"})
    trial.refuses(head + rest);
  trial.compare_keys({"\"variables\""});
}

TEST_CASE("the schema of checks.yaml agrees with its parser, and accepts all built-in labs") {
  SchemaTrial trial("checks");
  for (const auto& [id, info] : built_in_labs().labs) {
    const std::string path = info.folder + "/setup.yaml";
    const auto setup = simulator::read_scenario_document(path, file_with_values(info, "setup.yaml")).value();
    trial.definitions = simulator::applied_definitions(path, setup.value);
    trial.definitions.is_open = true;
    trial.accepts(file_with_values(info, "checks.yaml"), id);
  }
  const auto with = [](const char* check) {
    return fmt::format("checks:\n- {{name: a, say: b, object: pod/a}}\n- {{name: a, say: b, {}}}\n", check);
  };
  for (const char* check :
       {"answer: {file: a, values: {object: pod/a, field: spec.nodeName}}",
        "admits: {object: {apiVersion: v1, kind: Pod}}",
        "answer: {file: a, values: {objects: pods, except: [a], field: spec.nodeName}}",
        "history: {always: {object: pod/a, unchanged: [metadata.uid]}}", "signsIn: {kubeconfig: a, user: b}",
        "signsIn: {kubeconfig: a, user: b, otherGroups: false, csr: c}", "untouched: {filesOn: [a, b], except: [a]}",
        "untouched: {objects: pods, additions: false, always: true}",
        "compare: {with: {a: {dockerfile: a}, b: {corefile: service/b}}, expr: a == b}",
        "compare: {with: {a: {object: pod/a, atStart: true}, b: {objects: pods, except: [a]}}, expr: a in b}",
        "compare: {with: {a: {file: a}, b: {kustomize: b}}, expr: a == b}"})
    trial.accepts(with(check));
  for (const char* check : {"points: 2", "object: pod/a, within: 3s", "object: pod/a, points: 0", "answer: {file: a}",
                            "onNode: {node: a}", "untouched: {object: pod/a, objects: pods}", "history: {}",
                            "object: pod/a, answer: {file: a, equals: b}", "question: {ask: a, right: b, wrong: []}",
                            "history: {always: {logs: {pod: a, contains: b}}}", "reaches: {too: web}",
                            "compare: {expr: 'true'}", "compare: {with: {a: {file: a, object: pod/a}}, expr: a == a}"})
    trial.refuses(with(check));
  trial.refuses("checks: []");
  trial.compare_keys({});
}

TEST_CASE("the schema of cluster files agrees with its parser") {
  SchemaTrial trial("cluster");
  const std::string ports = "podPorts: [{selector: app=a, port: 443, localPort: 9443, tls: false}]";
  trial.accepts("{nodes: 2, nodePools: [{name: gpu, count: 1}], " + ports + "}");
  trial.accepts("cluster: {kubeadm: true, " + ports + "}");
  trial.accepts("{apiVersion: kubeloop.dev/v1, kind: Scenario, spec: {cluster: {nodes: 1}}}");
  for (const char* text : {"nodes: 5001", "node: 1", "cluster: {node: 1}", "podPorts: [{selector: a=b, port: 1}]",
                           "{cluster: {}, nodes: 1}", "spec: {cluster: {podPorts: []}}"})
    trial.refuses(text);
  trial.known["cluster"].insert("podPorts");  // it is taken out before the rest is read
  trial.compare_keys({});
}

}  // namespace
}  // namespace kubeloop::cli
