// Tests how Killercoda scenarios are read: their pages, what their scripts need, their assets, and their limits.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <filesystem>

#include "features/labs/killercoda/commands.hpp"
#include "features/labs/killercoda/index.hpp"
#include "features/labs/killercoda/needs.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::lab::killercoda {
namespace {

std::string needs_text(std::string_view script) {
  std::string text;
  for (const auto& need : needs_of_script(script, [](const std::string& name) { return name == "own"; }))
    text += fmt::format("{}:{}{};", need.line, need.what, need.is_ignored ? "?" : "");
  return text;
}

struct ScenarioDirectory {
  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(path + "/" + name).parent_path());
    tests::write_text(path + "/" + name, text);
  }
  Result<Lab> load(const std::string& details, const std::string& image = "kubernetes-kubeadm-2nodes") const {
    write("index.json", fmt::format(R"({{"details": {{{}}}, "backend": {{"imageid": "{}"}}}})", details, image));
    return load_lab(path, 1);
  }
  std::string problem(const std::string& details, const std::string& image = "kubernetes-kubeadm-2nodes") const {
    const auto lab = load(details, image);
    return lab ? "" : lab.error().message();
  }

  tests::TemporaryFolder home;
  std::string path = home.path() + "/My Scenario";
};

TEST_CASE("a page loses Killercoda's marks, and keeps what only looks like them") {
  const Page page = read_page(
      "Run `ls`{{exec}} on <b><pod-name></b>.<!-- a\nb -->\n\n<br>\n\n`<br>`{{copy}} `x`{{.status}}\n"
      "  ```yaml\n  a: <br>\n    b: `c`{{exec}}\n  ```{{copy}}\n[open]({{TRAFFIC_HOST2_80}})");
  CHECK(page.shown ==
        "Run `ls` on <pod-name>.\n\n`<br>` `x`{{.status}}\n```yaml\na: <br>\n  b: `c`{{exec}}\n```\n"
        "[open](http://node01:80)\n");
  REQUIRE(page.blocks.size() == 2);
  CHECK(page.blocks[0].is_clickable);
  CHECK_FALSE(page.blocks[1].is_clickable);
  CHECK(page.blocks[1].line == 8);
}

TEST_CASE("tips and solutions are folded away, also when they are nested or never closed") {
  const Page page = read_page(
      "Task\n<details><summary>Tip</summary>look</details>\n"
      "<details>\n<summary>Hint</summary>\n<details><summary>Solution</summary>inner</details>\nouter</details>\n"
      "<details><summary>Help</summary>\nrest");
  CHECK(page.shown ==
        "Task\n[Tip: `kubeloop lab hint` shows it]\n[Hint: `kubeloop lab solution` shows it]\n"
        "[Help: `kubeloop lab solution` shows it]");
  CHECK(page.tips == "## Tip\nlook\n");
  for (const char* word : {"inner", "outer", "rest"}) CHECK(page.solution.contains(word));
}

TEST_CASE("downloads and missing programs are found wherever a script runs them") {
  CHECK(needs_text("U=https://get.example-tools.io\nsudo curl -s $U/x.sh | bash") ==
        "2:https://get.example-tools.io/x.sh;");
  CHECK(needs_text("kubectl apply -f https://a.org/b.yaml\nk -n x apply --openapi-patch") ==
        "1:https://a.org/b.yaml;2:kubectl apply --openapi-patch;");
  CHECK(needs_text("k apply -k dir\nkubectl kustomize dir\nk apply -k github.com/a/b") == "3:github.com/a/b;");
  CHECK(needs_text("f() { x=$(timeout 5 syft image); }\nssh -o A=b node01 'sudo flux -h'") == "1:syft;2:flux;");
  CHECK(needs_text("ssh node01 bash <<'END'\nnerdctl ps\nEND\nhelm repo add a https://b.io") ==
        "1:nerdctl;4:https://b.io;");
  CHECK(needs_text("helm install a ./chart --set url=https://b.io\nhelm pull oci://c.io/d\nhelm test a") ==
        "2:oci://c.io/d;3:helm test;");
  CHECK(needs_text("apt-get install -y jq cowsay kubelet=1.35.1-1.1") == "1:the package cowsay;");
  CHECK(needs_text("apt-get install -y docker.io podman; podman build .; docker run nginx") == "");
  CHECK(needs_text("docker image ls; docker compose up") == "1:docker compose;");
  CHECK(needs_text("sshpass -p a true || true") == "1:sshpass?;");
  CHECK(needs_text("k run a --image=nginx\nk run b --image=nobody/thing:1") == "2:nobody/thing:1;");
}

TEST_CASE("text, programs in pods and addresses in the cluster are no needs") {
  CHECK(needs_text(R"(echo "helm install https://a.org"; own; ./run.sh; $TOOL; command -v helm
cat <<END | kubectl apply -f -
command: [python3]
END
kubectl exec web -- wget https://a.org/; curl http://localhost:30080/ http://web.shop.svc
for i in 1 2; do etcdctl version | jq . | openssl dgst; kubeadm version; done)") == "");
}

TEST_CASE("a solution is typed with an editor and a second node") {
  const Page page = read_page(
      "```bash\nnot-this\n```\n<details>\n\n```bash\nvi /a.yaml\n```\n```yaml\napiVersion: v1\nkind: Pod\n```\n"
      "```bash\nssh node01\nhostname\nexit\nkubectl get pods -w\nkubectl edit pod a\n```\n</details>");
  const TypedSolution typed = commands_of_blocks(page.blocks, "s.md");
  REQUIRE(typed.commands.size() == 2);
  CHECK(typed.commands[0].text == R"(printf %s $'apiVersion: v1\nkind: Pod\n' > /a.yaml)");
  CHECK(typed.commands[1].node == "node01");
  CHECK(typed.commands[1].place == "s.md:15");
  CHECK(typed.needs_editor);
}

TEST_CASE("the patterns of assets") {
  CHECK(matches_asset("*", "a.yaml"));
  CHECK_FALSE(matches_asset("*", "d/a.yaml"));
  CHECK(matches_asset("**", "d/e/a"));
  CHECK(matches_asset("**/*.json", "a.json"));
  CHECK(matches_asset("app*/**/*.*", "app1/x/y/a.json"));
  CHECK_FALSE(matches_asset("app/*/*.json", "app/x/y/a.json"));
}

TEST_CASE("a scenario is refused for what its scripts need, and warned of what its text needs") {
  const ScenarioDirectory scenario;
  scenario.write("helm.sh", "true\nhelm test a || true\n");
  scenario.write("text.md", "`helm test a`{{exec}}\n");
  CHECK(scenario.problem(R"("steps": [{"verify": "helm.sh"}])").contains("helm.sh:2: needs a program"));
  const auto lab = scenario.load(R"("steps": [{"text": "text.md", "verfy": "helm.sh"}])");
  REQUIRE(lab);
  REQUIRE(lab->warnings.size() == 2);
  CHECK(lab->warnings[0].contains("did you mean verify?"));
  CHECK(lab->warnings[1].contains("text.md:1: needs a program that is not simulated: helm"));
  CHECK(check_lab_id(lab->id));
  CHECK(scenario.problem("", "alpine").contains("needs another backend: alpine"));
  scenario.write("init.sh", "kubeadm init\n");
  CHECK(scenario.problem(R"("intro": {"courseData": "init.sh"})", "ubuntu").contains("needs another backend"));
}

TEST_CASE("a scenario reads only its own directory") {
  const ScenarioDirectory scenario;
  tests::write_text(scenario.home.path() + "/notes.txt", "private\n");
  for (const char* details : {R"("intro": {"text": "../notes.txt"})", R"("steps": [{"verify": "/etc/hostname"}])",
                              R"("assets": {"host01": [{"file": "../../notes.txt", "target": "/root"}]})"}) {
    CHECK_MESSAGE(scenario.problem(details).contains("must be in"), std::string(details));
  }
  CHECK(scenario.problem(R"("steps": [{"text": "none.md"}])").contains("none.md"));
  CHECK(scenario.problem(R"("steps": {})").contains("\"steps\" must be a JSON array"));
  std::filesystem::create_symlink("../notes.txt", scenario.path + "/link.md");
  CHECK(scenario.problem(R"("intro": {"text": "link.md"})")
            .contains("a link must lead to a file in the lab's directory"));
}

TEST_CASE("what only runs if a program is missing is no need where nodes have that program") {
  CHECK(needs_text("if ! command -v jq >/dev/null; then snap install jq; else syft; fi") == "1:syft;");
  CHECK(needs_text("if which yq; then flux; else snap install yq; fi") == "1:flux;");
  CHECK(needs_text("type jq || { snap install jq; }\nhash jq && syft") == "2:syft;");
  CHECK(needs_text("command -v flux || snap install flux") == "1:snap install;");
}

TEST_CASE("stand-ins and a script's own mistakes are warnings") {
  const ScenarioDirectory scenario;
  scenario.write("a.sh", R"(k apply -f https://github.com/kubernetes-sigs/metrics-server/releases/$V/components.yaml
 Look at it
true; then
)");
  const auto lab = scenario.load(R"("steps": [{"verify": "a.sh"}])");
  REQUIRE(lab);
  REQUIRE(lab->warnings.size() == 3);
  CHECK(lab->warnings[0].contains("a.sh:1: downloads nothing, and gets a built-in stand-in for metrics-server"));
  CHECK(lab->warnings[1].contains("a.sh:2: has a mistake: Look is not a command"));
  CHECK(lab->warnings[2].contains("a.sh:3: has a mistake: a syntax error"));
}

TEST_CASE("the commands of a step are its solution only if it has no other") {
  const auto typed = [](const std::string& text) {
    return commands_of_blocks(with_walkthrough(read_page(text).blocks), "s.md").commands.at(0).text;
  };
  CHECK(typed("```\nError: output\n```\n```bash\ntouch a\n```\n") == "touch a\n");
  CHECK(typed("```bash\ntouch a\n```\n`touch b`{{exec}}") == "touch b\n");
}

TEST_CASE("a request to the host of the scenario's own Ingress is no download") {
  const ScenarioDirectory scenario;
  scenario.write("a.sh", "curl http://my.shop.io/\n");
  scenario.write("a.md", "```yaml\n- host: my.shop.io\n```\n");
  CHECK(scenario.problem(R"("steps": [{"verify": "a.sh"}])").contains("needs a download"));
  CHECK(scenario.problem(R"("steps": [{"verify": "a.sh", "text": "a.md"}])") == "");
}

}  // namespace
}  // namespace kubeloop::lab::killercoda
