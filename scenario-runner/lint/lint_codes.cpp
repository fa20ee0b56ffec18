// The table of all lint codes (KL001, ...), each with its meaning, the remedy and an example.
#include "scenario-runner/language/lint.hpp"

#include <algorithm>

namespace kubeloop::simulator {

namespace {

constexpr LintCode kCodes[] = {
    {"KL001", "the file is not valid YAML", "correct the syntax at the position in the message", "steps: [{sleep: 1s}",
     "steps: [{sleep: 1s}]"},
    {"KL002", "the file is empty", "write a scenario: apiVersion, kind, metadata, spec", "", ""},
    {"KL003", "the file has more than one document",
     "write one scenario per file, and manifests into files of their own", "---\nkind: Scenario\n---\nkind: Scenario",
     "kind: Scenario"},
    {"KL004", "the file is too large, too deeply nested, or its aliases expand too much",
     "make it smaller; create many objects with a create step", "", ""},
    {"KL005", "the file has bytes that are not text", "save it as UTF-8", "", ""},
    {"KL006", "a key appears twice in a mapping", "merge the two", "cluster: {nodes: 3}\ncluster: {nodes: 4}",
     "cluster: {nodes: 4}"},
    {"KL007", "a tab in the indentation", "indent with spaces, two per level", "", ""},
    {"KL008", "an invisible character where a space or nothing belongs",
     "retype that place; if the character is meant, put the text in quotes", "", ""},
    {"KL100", "an invalid value", "the message says what is allowed", "rate: fast", "rate: 10/s"},
    {"KL101", "an unknown key", "correct the name, or move the key to the mapping it belongs to",
     "wait: {object: pod/default/web, conditon: Ready, within: 30s}",
     "wait: {object: pod/default/web, condition: Ready, within: 30s}"},
    {"KL102", "a key is missing", "add it", "wait: {object: pod/default/web}",
     "wait: {object: pod/default/web, within: 30s}"},
    {"KL103", "a value of the wrong type", "write a string, a number, a list or a mapping as the message says",
     "cluster: {nodes: three}", "cluster: {nodes: 3}"},
    {"KL104", "an invalid duration", "write a number and its unit (ms, s, m or h), or several: 1m30s", "sleep: 10",
     "sleep: 10s"},
    {"KL105", "a number out of range", "stay within the limits that the message names", "cluster: {nodes: 100000}",
     "cluster: {nodes: 1000}"},
    {"KL106", "a value that is not one of the allowed words", "choose one of those in the message",
     "component: {kill: schedular}", "component: {kill: scheduler}"},
    {"KL107", "keys that cannot be combined, or none of several keys of which one is required",
     "keep or add the intended key", "node: {stop: node-1, start: node-1}", "node: {stop: node-1}"},
    {"KL108", "an unknown step", "correct the name", "sleeep: 10s", "sleep: 10s"},
    {"KL109", "a step that is not one key and its value", "begin each step with its own \"- \"",
     "- sleep: 1s\n  node: {stop: node-1}", "- sleep: 1s\n- node: {stop: node-1}"},
    {"KL110", "not the name of an object", "write kind/namespace/name, or kind/name for kinds without namespaces",
     "wait: {object: pods.web, within: 5s}", "wait: {object: pod/default/web, within: 5s}"},
    {"KL111", "an invalid label selector", "write it as for kubectl -l", "selector: app in (web",
     "selector: app in (web)"},
    {"KL112", "an expression that does not compile",
     "follow the message; the language is CEL, and the result a boolean", "expr: self.spec.replicas = 3",
     "expr: self.spec.replicas == 3"},
    {"KL201", "a manifest that does not name its object", "add apiVersion, kind and metadata.name",
     "apply: {inline: {kind: Pod}}", "apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: web}}}"},
    {"KL202", "a kind that the server does not have", "correct the kind or its apiVersion",
     "apiVersion: v1\nkind: Deployment", "apiVersion: apps/v1\nkind: Deployment"},
    {"KL203", "a field that the kind does not have", "correct the name, or move the field", "spec: {replica: 3}",
     "spec: {replicas: 3}"},
    {"KL204", "a value of the wrong type in a manifest",
     "labels, annotations and variables are strings: put numbers and true or false in quotes", "labels: {version: 2}",
     "labels: {version: \"2\"}"},
    {"KL205", "a field that the kind needs is missing", "add it", "kind: Pod\nspec: {}",
     "kind: Pod\nspec: {containers: [{name: a, image: b}]}"},
    {"KL206", "a value that the field never has", "choose one of those in the message",
     "matches: {status: {phase: running}}", "matches: {status: {phase: Running}}"},
    {"KL207", "a match asks for a field that the kind does not have", "correct the name, or move the field",
     "matches: {status: {phaze: Running}}", "matches: {status: {phase: Running}}"},
    {"KL208", "a match asks for a value that the field can never equal",
     "write it as the server stores it: numbers without quotes, quantities in their short form",
     "matches: {spec: {replicas: \"3\"}}", "matches: {spec: {replicas: 3}}"},
    {"KL209", "a condition that objects of the kind never have",
     "correct its name; after \"=\" write True, False or Unknown", "condition: Runing", "condition: Ready"},
    {"KL210", "a namespace for an object that has none", "remove it", "object: node/default/node-1",
     "object: node/node-1"},
    {"KL211", "a workload's selector does not select its own pods",
     "use the same labels in the template and in the selector", "", ""},
    {"KL212", "a selector matches none of the scenario's pods", "use the same labels in the selector and in the pods",
     "selector: {app: web}  # the pods: app=webs", "selector: {app: webs}"},
    {"KL213", "a step counts pods that nothing creates", "correct the selector or the namespace", "", ""},
    {"KL214", "the same object twice in one step", "give each its own name", "", ""},
    {"KL216", "an object in a namespace that nothing creates", "apply the Namespace first", "", ""},
    {"KL217", "the API server will reject the manifest", "the message is the server's own: follow it",
     "metadata: {name: Web_1}", "metadata: {name: web-1}"},
    {"KL218", "this kind does not support the step", "choose a kind that can be scaled, or that has rollouts",
     "scale: {object: pod/default/web, replicas: 2}", "scale: {object: deployment/default/web, replicas: 2}"},
    {"KL219", "a feature that this cluster does not implement", "leave it out", "", ""},
    {"KL301", "a node that the cluster does not have",
     "correct the name, raise cluster.nodes, or start it first: node: {start: NAME}",
     "cluster: {nodes: 3}\nnode: {stop: node-4}", "node: {stop: node-3}"},
    {"KL302", "a start of a node or component that is already running", "kill or stop it first",
     "component: {start: scheduler}", "component: {kill: scheduler}\ncomponent: {start: scheduler}"},
    {"KL303", "a kill or stop of a node or component that is already dead", "start it in between", "", ""},
    {"KL304", "a step uses an object that nothing creates", "correct the name, or apply the object before", "", ""},
    {"KL305", "a time limit of zero",
     "raise it: things take some time even in virtual time; an assert step checks the present", "within: 0s",
     "within: 30s"},
    {"KL306", "a part that cannot take effect in the scenario's kind of time", "change spec.times, or remove the part",
     "times: [virtual]\nsteps: [{exec: {...}}]", "times: [real]\nsteps: [{exec: {...}}]"},
    {"KL307", "the horizon is shorter than the steps", "raise spec.horizon", "horizon: 10s\nsteps: [{sleep: 1m}]",
     "horizon: 5m\nsteps: [{sleep: 1m}]"},
    {"KL308", "a template or parameter that is not defined", "define it in spec.templates or spec.matrix",
     "image: ${img}", "matrix: {img: [a, b]}\nimage: ${img}"},
    {"KL309", "a template or parameter that is never used", "use it or remove it", "", ""},
    {"KL310", "a lab without a check that gives points", "add a check that is not a constraint", "", ""},
    {"KL311", "a step waits until an object is gone that never existed", "correct the name", "", ""},
    {"KL312", "a step that does nothing", "remove it", "sleep: 0s", "sleep: 1s"},
    {"KL313", "two things with the same name", "rename one", "nodePools: [{name: a, count: 1}, {name: a, count: 2}]",
     "nodePools: [{name: a, count: 1}, {name: b, count: 2}]"},
    {"KL401", "a file that cannot be read", "paths are relative to the scenario file; only regular files",
     "apply: {file: nosuch.yaml}", "apply: {file: web.yaml}"},
    {"KL402", "a manifest file that is not valid YAML", "correct the syntax at the position in the message", "", ""},
    {"KL403", "a manifest file without an object", "put a manifest into it", "", ""},
    {"KL404", "a file that was found in a directory needs the host",
     "if you trust it, name it or add --allow-host-access", "", ""}};

}  // namespace

const std::vector<LintCode>& lint_codes() {
  static const std::vector<LintCode> kAll(std::begin(kCodes), std::end(kCodes));
  return kAll;
}

const LintCode* find_lint_code(std::string_view code) {
  std::string wanted(code);
  for (char& c : wanted) {
    if (c >= 'a' && c <= 'z') c = static_cast<char>(c - 'a' + 'A');
  }
  const auto& codes = lint_codes();
  auto found = std::ranges::find(codes, wanted, &LintCode::code);
  return found == codes.end() ? nullptr : &*found;
}

std::string explain(const LintCode& code) {
  std::string text = std::string(code.code) + ": " + std::string(code.meaning) + "\n\n" + std::string(code.fix) + ".\n";
  auto indented = [](std::string_view yaml) {
    std::string out = "  ";
    for (char c : yaml) out += c == '\n' ? std::string("\n  ") : std::string(1, c);
    return out + "\n";
  };
  if (!code.wrong.empty()) text += "\nwrong:\n" + indented(code.wrong);
  if (!code.right.empty()) text += "right:\n" + indented(code.right);
  return text;
}

}  // namespace kubeloop::simulator
