// Falco on a node. The cases follow the chapters of Falco's documentation of rules, with rules of our own.
#include <fmt/format.h>

#include "libs/base/text.hpp"
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

// The alerts, without their times, that these files give while the node runs the script.
doctest::String falco_alerts(NodeShell& node, const Words& files, const std::string& script,
                             const std::string& options = "") {
  std::string text;
  std::string flags;
  for (std::size_t i = 0; i < files.size(); ++i) {
    text += fmt::format("cat > /tmp/{}.yaml <<'END'\n{}\nEND\n", i, files[i]);
    flags += fmt::format(" -r /tmp/{}.yaml", i);
  }
  return node.run(text + fmt::format("falco -M 2 {}{} > /tmp/out 2> /tmp/log & sleep 1; {{ {}; }} > /dev/null 2>&1; "
                                     "wait; grep Error: /tmp/log; sed -n 's/^[0-9:.]*: //p' /tmp/out",
                                     options, flags, script));
}

std::string falco_rule(const std::string& condition, const std::string& output = "%proc.name") {
  return fmt::format("- rule: r\n  desc: d\n  condition: >\n    {}\n  output: '{}'\n  priority: INFO\n", condition,
                     output);
}

TEST_CASE("falco compares fields with each operator") {
  NodeShell node;
  node.run("mkdir -p /srv/a/b; echo x > /srv/a/b/Note.txt");
  const std::pair<std::string, bool> cases[] = {
      {"proc.name = cat", true},
      {"proc.name != cat", false},
      {"not proc.name = cat", false},
      {"proc.name=ls or proc.name=cat and user.uid=0", true},
      {"(proc.name=ls or proc.name=cat) and user.uid>0", false},
      {"fd.num >= 3 and fd.num <= 3 and fd.num < 4", true},
      {"proc.cmdline contains \"-n /srv\"", true},
      {"fd.name contains note", false},
      {"fd.name icontains note", true},
      {"fd.name startswith /srv/a and fd.name endswith .txt", true},
      {"k8s.pod.name exists", false},
      {"k8s.pod.name != x", false},
      {"fd.name glob '/srv/*/b/*'", true},
      {"fd.name glob /srv/*", true},
      {"fd.name glob '*.txt'", true},
      {"fd.name glob '*/note.txt'", false},
      {"fd.name iglob '*/note.TXT'", true},
      {"fd.name pmatch (/etc, /srv/*)", true},
      {"fd.name pmatch (/srv/a/b/No)", false},
      {"fd.name regex '/srv/(a|c)/.*'", true},
      {"fd.name regex srv", false},
      {"proc.name in (ls, \"cat\")", true},
      {"proc.name intersects (ls)", false},
      {"evt.dir = < and evt.arg.flags contains O_RDONLY", true},
      {"tolower(fd.filename) = note.txt and toupper(proc.name) = CAT", true},
      {"basename(proc.exepath) = val(proc.name) and len(proc.name) = 3", true},
      {"proc.name = val(proc.pname)", false},
      {"proc.aname[1] = bash and proc.aname = systemd", true},
      {"container.id != host", false}};
  for (const auto& [condition, matches] : cases) {
    INFO(std::string(condition));
    const auto rule = falco_rule("evt.type in (open, openat) and fd.directory = /srv/a/b and (" + condition + ")");
    CHECK(falco_alerts(node, {rule}, "cat -n /srv/a/b/Note.txt") == (matches ? "Informational cat\n" : ""));
  }
}

TEST_CASE("a later file of falco appends to, replaces and disables what an earlier one defines") {
  NodeShell node;
  const std::string first =
      "- {list: counters, items: [wc]}\n- {list: readers, items: [counters, head]}\n"
      "- {macro: reading, condition: proc.name in (readers)}\n" +
      falco_rule("evt.type = execve and reading") +
      "  tags: [text]\n  exceptions: [{name: pairs, fields: [proc.name, user.name]}, {name: one, fields: proc.name}]";
  const std::pair<std::string, std::string> cases[] = {
      {"", "wc head"},
      {"- {list: readers, items: [tail], override: {items: append}}", "wc head tail"},
      {"- {list: readers, items: [tail], append: true}", "wc head tail"},
      {"- {list: counters, items: [tail], override: {items: replace}}", "head tail"},
      {"- {macro: reading, condition: or proc.name = tail, override: {condition: append}}", "wc head tail"},
      {"- {macro: reading, condition: proc.name = tail}", "tail"},
      {"- {rule: r, condition: and proc.name != wc, output: <%proc.name>, override: {condition: append, output: "
       "replace}}",
       "<head>"},
      {"- {rule: r, condition: and proc.name != head, append: true}", "wc"},
      {"- {rule: r, enabled: false}", ""},
      {"- {rule: r, enabled: false}\n- {rule: r, enabled: true, override: {enabled: replace}}", "wc head"},
      {"- {rule: r, exceptions: [{name: pairs, values: [[wc, root], [head, kim]]}], override: {exceptions: append}}",
       "head"},
      {"- {rule: r, exceptions: [{name: one, values: [counters]}], override: {exceptions: replace}}", "head"}};
  const std::string script = "wc /etc/hosts; head /etc/hosts; tail /etc/hosts";
  for (const auto& [second, programs] : cases) {
    INFO(std::string(second));
    std::string wanted;
    for (const auto name : split(programs, ' ')) wanted += name.empty() ? "" : fmt::format("Informational {}\n", name);
    CHECK(falco_alerts(node, {first, second}, script) == wanted.c_str());
  }
  CHECK(falco_alerts(node, {first}, script, "-o 'rules[].disable.tag=text'") == "");
  CHECK(falco_alerts(node, {first}, script, "-o priority=notice") == "");
  CHECK(falco_alerts(node, {first}, "wc /etc/hosts", "-o 'append_output[].extra_output=in %toupper(container.id)'") ==
        "Informational wc in HOST\n");
}

TEST_CASE("an event fires only the first rule of falco that it matches") {
  NodeShell node;
  const std::string own = falco_rule("open_read and fd.name = /etc/sudoers", "own");
  const std::string defaults = "-r /etc/falco/falco_rules.yaml";
  CHECK(falco_alerts(node, {own}, "wc /etc/sudoers", defaults) == Contains("Sensitive file was read"));
  CHECK(node.run("grep -c 'Informational own' /tmp/out") == "0\n");
  CHECK(node.run("cat /tmp/log") == Contains("the rule 'r' matches too"));
  CHECK(falco_alerts(node, {own}, "wc /etc/sudoers", defaults + " -o rule_matching=all") ==
        Contains("Informational own"));
}

TEST_CASE("falco prints nothing for %container.info, and refuses the modifiers of lists") {
  NodeShell node;
  const std::string rule = falco_rule("evt.type = execve and proc.name = wc", "<%container.info>");
  CHECK(falco_alerts(node, {rule}, "wc /etc/hosts") == "Informational <>\n");
  CHECK(node.run("cat /tmp/log") == Contains("%container.info is deprecated"));
  CHECK(falco_alerts(node, {falco_rule("proc.name contains anyof (a, b)")}, "true") ==
        Contains("the modifier anyof is not simulated"));
}

// The lab change-an-alert keeps this checksum on its node, and would blame the learner for a change after an upgrade.
TEST_CASE("the default rules of falco stay as labs in progress know them") {
  NodeShell node;
  CHECK(node.run("sha256sum /etc/falco/falco_rules.yaml | cut -c1-16") == "dc55383dfb0e689a\n");
}

TEST_CASE("falco refuses what it does not understand, with the place and the cause") {
  NodeShell node;
  const auto used_often = [](const std::string& definition, const std::string& use) {
    std::string condition = use;
    for (int i = 0; i < 200; ++i) condition += " or " + use;
    return fmt::format(fmt::runtime(definition), std::string(6000, 'x')) + falco_rule(condition);
  };
  const std::pair<std::string, const char*> cases[] = {
      {used_often("- {{macro: m, condition: proc.name = {}}}\n", "m"), "the rules have more than 1 MiB"},
      {used_often("- {{list: l, items: [{}]}}\n", "proc.name in (l)"), "the rules have more than 1 MiB"},
      {falco_rule("proc.nmae = x"), "/tmp/0.yaml:1: rule 'r': the field 'proc.nmae' is unknown or not simulated"},
      {falco_rule("evt.type = ptrace"), "the event type 'ptrace' is unknown or not simulated"},
      {falco_rule("fd.name bcontains AB"), "expected a simulated operator after fd.name"},
      {falco_rule("b64(proc.args) = x"), "the transformer b64() is unknown or not simulated"},
      {falco_rule("spawned_process"), "undefined macro 'spawned_process'; kubeloop's falco_rules.yaml has only some"},
      {falco_rule("(proc.name = x"), "expected ')' at the end"},
      {falco_rule("proc.name = x y"), "expected 'and' or 'or' at 'y'"},
      {falco_rule(std::string(100, '(')), "nested too deeply"},
      {falco_rule("proc.name = x", "%user.nick"), "in its output, the field 'user.nick'"},
      {falco_rule("proc.name = x") + "  source: k8s_audit", "the source k8s_audit is not simulated"},
      {"- {macro: a, condition: a}", "a macro refers to itself"},
      {"- {macro: a, condition: b}\n- {macro: b, condition: evt.num = 0}", "'b'; it must be defined first"},
      {"- {rule: r, output: x}", "the key 'desc' is missing"},
      {"- {rule: r, output: x, override: {output: replace}}", "has not been loaded before it"},
      {falco_rule("evt.num = 0") + "- {rule: r, priority: ERROR, override: {priority: append}}", "override cannot do"},
      {"rule: r", "a rules file must be a list"},
      {"- rule: [", "/tmp/0.yaml:"}};
  for (const auto& [file, error] : cases) CHECK(falco_alerts(node, {file}, "true") == Contains(error));
  CHECK(node.run("falco -o http_output.enabled=true") == Contains("http_output.enabled is not simulated"));
  CHECK(node.run("falco -V /etc/falco/falco_rules.yaml") == "/etc/falco/falco_rules.yaml: Ok\n");
}

TEST_CASE("the service of falco names the pods of its own node, and reloads its files") {
  NodeShell node;
  for (const auto& [name, host] : {std::pair("near", "node-1"), {"far", "node-2"}}) {
    auto pod = node.pod_body(name, "alpine:3.20", host);
    pod["spec"]["containers"][0]["command"] = {"sh", "-c", "while sleep 1; do cat /etc/shadow; done"};
    node.create_pod(pod);
  }
  REQUIRE(node.run_until(1min, [&] { return node.has_phase("near", "Running") && node.has_phase("far", "Running"); }));
  CHECK(node.run("systemctl start falco; sleep 3; journalctl -u falco | grep -o 'k8s_pod_name=.*' | sort -u") ==
        "k8s_pod_name=near k8s_ns_name=default\n");
  node.run(
      R"(cd /etc/falco; echo '{json_output: true, file_output: {enabled: true, filename: /tmp/a}}' > config.d/a.yaml
    echo '- {rule: Read sensitive file untrusted, output: "%container.image.tag %user.uid",
      override: {output: replace}}' \
      > rules.d/own.yaml; sleep 3)");
  const std::string last =
      "tail -n 1 /tmp/a | jq -c '[.priority, .output_fields[\"container.image.tag\", \"user.uid\"]]'";
  CHECK(node.run(last) == "[\"Warning\",\"3.20\",0]\n");
  CHECK(node.run("echo '- rule: x' > /etc/falco/rules.d/own.yaml; sleep 1; rm /tmp/a; sleep 2; " + last) ==
        "[\"Warning\",\"3.20\",0]\n");
  CHECK(node.run("systemctl restart falco; systemctl status falco") == Contains("own.yaml:1: rule 'x'"));
  CHECK(node.run("systemctl is-active falco-modern-bpf") == "activating\n");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
