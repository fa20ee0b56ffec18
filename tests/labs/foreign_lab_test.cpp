// Tests labs and results that come from other people: what reaches outside its folder, and what their machines leave
// in folders and names.
#include <doctest/doctest.h>

#include <filesystem>

#include "features/labs/lab.hpp"
#include "features/labs/results/csv.hpp"
#include "features/labs/results/handed_in.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::lab {
namespace {

namespace fs = std::filesystem;

// A copy of the template, beside a file of the learner.
struct ForeignLab {
  ForeignLab() {
    fs::copy(source_folder() + "/labs/_template", folder, fs::copy_options::recursive);
    fs::create_directory(folder + "/files");
    tests::write_text(home.path() + "/notes.txt", "{{private}}\n");
  }
  void write(const std::string& name, const std::string& text) const { tests::write_text(folder + "/" + name, text); }
  void append(const std::string& name, const std::string& text) const {
    write(name, tests::read_text(folder + "/" + name) + text);
  }
  std::string problem() const {
    const auto lab = load_lab(folder, 1);
    return lab ? "" : lab.error().message();
  }

  tests::TemporaryFolder home;
  std::string folder = home.path() + "/foreign";
};

std::string problem_with_flag(const std::string& flag) {
  const ForeignLab lab;
  lab.write("files/oidc.yaml", "jwt: [{issuer: {url: 'https://127.0.0.1:1'}}]\n");
  lab.append("lab.yaml", "apiserverFlags: ['" + flag + "']\n");
  return lab.problem();
}

std::string problem_with_setup(const std::string& spec) {
  const ForeignLab lab;
  lab.write("scheduler.yaml", "extenders: [{urlPrefix: 'http://127.0.0.1:1'}]\n");
  lab.write("play.yaml", "apiVersion: kubeloop.dev/v1\nkind: Scenario\nspec: {" + spec + "}\n");
  return lab.problem();
}

TEST_CASE("a lab's flags stay in the work folder and on loopback") {
  for (const char* flag : {"audit-log-path=../../notes.txt", "--log-file=/tmp/x", "token-auth-file=a/../../x",
                           "log-file=.", "token-auth-file=-", "bind-address=0.0.0.0", "bind-address",
                           "oidc-issuer-url=https://127.0.0.1:1", "audit-webhook-config-file=a.conf",
                           "authentication-config=./oidc.yaml", "data-dir=x", "a-flag-of-tomorrow=x"}) {
    CHECK_MESSAGE(problem_with_flag(flag).contains("/lab.yaml:12: "), std::string(flag));
  }
  for (const char* flag :
       {"audit-log-path=logs/a..b.log", "audit-log-path=-", "bind-address=127.0.0.1", "event-ttl=2h"}) {
    CHECK(problem_with_flag(flag) == "");
  }
}

TEST_CASE("a lab's scenarios read only its folder, call no server and run no program") {
  for (const char* spec : {"steps: [{apply: {file: ../notes.txt}}]", "cluster: {state: /etc/hostname}",
                           "matrix: {up: [..]}, steps: [{apply: {file: '${up}/notes.txt'}}]",
                           "cluster: {components: {scheduler: {config: ../notes.txt}}}",
                           "cluster: {components: {scheduler: {config: scheduler.yaml}}}",
                           "cluster: {components: {scheduler: {config: {extenders: [{urlPrefix: x}]}}}}",
                           "programs: [{name: a, command: [id], serviceAccount: a}], steps: [{program: {start: a}}]",
                           "steps: [{exec: {command: [id]}}]"}) {
    CHECK_MESSAGE(problem_with_setup(spec).contains("/play.yaml:3: "), std::string(spec));
  }
  CHECK(problem_with_setup(
            "steps: [{apply: {file: web.yaml}}, {apply: {apiVersion: v1, kind: X, data: {file: /x}}}]") == "");
  const ForeignLab lab;
  lab.append("checks.yaml", "- {name: a, say: b, signsIn: {kubeconfig: ../../config, user: jane}}\n");
  CHECK(lab.problem().contains("the file must be in the working directory"));
}

TEST_CASE("a check does not lead Kustomize to a server, a shell command or other directories") {
  const auto problem_with = [](const std::string& variable, const std::string& resource) {
    const ForeignLab lab;
    fs::create_directory(lab.folder + "/files/site");
    lab.write("files/site/kustomization.yaml", "resources:\n- " + resource + "\n");
    lab.append("checks.yaml", "- {name: a, say: b, compare: {with: {with: {" + variable + "}}, expr: with != 0}}\n");
    return lab.problem();
  };
  CHECK(problem_with("kustomize: site", "../base") == "");
  CHECK(problem_with("file: site/kustomization.yaml", "https://example.invalid/a") == "");
  CHECK(problem_with("file: ../notes.txt", "a").contains("the file must be in the working directory"));
  CHECK(problem_with("kustomize: /etc", "a").contains("the file must be in the working directory"));
  CHECK(problem_with("dockerfile: ../../key", "a").contains("the file must be in the working directory"));
  CHECK(problem_with("kustomize: 'site; id'", "a").contains("may have only lower-case letters"));
  for (const std::string resource : {"https://example.invalid/a", "git@example.invalid:a/b", "GitHub.com/a/b",
                                     R"("https\x3a//example.invalid")", "!!binary YQ==", ".././../home"}) {
    CHECK_MESSAGE(problem_with("kustomize: site", resource).contains("files/site/kustomization.yaml could"), resource);
  }
}

TEST_CASE("each breach of a lab is named, and the target of a link is not read") {
  const ForeignLab lab;
  fs::create_symlink("../task.md", lab.folder + "/files/inside");
  CHECK(lab.problem() == "");
  fs::create_symlink("../../notes.txt", lab.folder + "/files/outside");
  lab.append("lab.yaml", "apiserverFlags: [bind-address=0.0.0.0, log-file=/x]\n");
  lab.append("setup.yaml", "  - apply: {file: /x}\n");
  lab.append("checks.yaml", "- {name: a, say: b, answer: {file: /x, equals: y}}\n");
  CHECK(lab.problem().contains("/checks.yaml:14: "));
  CHECK_MESSAGE(
      tests::contains(lab.problem(), "^.*/files/outside:1: .*\n.*bind-address.*\n.*log-file.*\n.*setup.yaml:\\d+: "),
      lab.problem());
  fs::create_symlink("../notes.txt", lab.folder + "/play.yaml");
  CHECK(lab.problem().contains("/play.yaml:1: a link must lead"));
  CHECK_FALSE(lab.problem().contains("private"));
}

TEST_CASE("files/ may have folders, programs and binary files, and clutter is passed over") {
  const ForeignLab lab;
  const std::string binary("\0\1\r\n{{x}}", 9);
  fs::create_directories(lab.folder + "/files/bin");
  lab.write("files/.DS_Store", binary);
  lab.write("files/logo.png", binary);
  lab.write("files/bin/run", "echo {{app}}\r\n");
  fs::permissions(lab.folder + "/files/bin/run", fs::perms::owner_all);
  const Lab read = load_lab(lab.folder, 1).value();
  CHECK(read.files.size() == 3);
  CHECK(read.files.contains("bin/"));
  CHECK(read.files.at("logo.png").bytes == binary);
  CHECK_FALSE(read.files.at("logo.png").is_executable);
  CHECK(read.files.at("bin/run").bytes == "echo " + read.variables.at("app") + "\n");
  CHECK(read.files.at("bin/run").is_executable);
  lab.write("Play.yml", "");
  CHECK(lab.problem().ends_with("/Play.yml:1: it is read only under the name play.yaml"));
}

TEST_CASE("every file that a class hands in has a row or a line") {
  const tests::TemporaryFolder folder;
  const std::string result = to_json_text(Outcome{.id = "small", .learner = "ada"});
  std::string wide = "\xff\xfe";
  for (const char c : result) wide += std::string{c, '\0'};
  const std::map<std::string, std::string> files = {
      {"ada.json", result}, {"ada.html", "<html>"}, {"BOB.JSON", wide},     {"eve.json.txt", result},
      {"._ada.json", "x"},  {"joe.html", "<html>"}, {"kim.zip", "PK\3\4x"}, {"lea.txt", result.substr(0, 100)}};
  for (const auto& [name, text] : files) tests::write_text(folder.path() + "/" + name, text);
  const HandedIn found = read_handed_in(folder.path());
  CHECK(found.outcomes.size() == 3);
  REQUIRE(found.damaged.size() == 1);
  CHECK(tests::contains(found.damaged[0], "lea.txt is left out: .* is the file cut off"));
  REQUIRE(found.others.size() == 2);
  CHECK(found.others[0].contains("joe.html is left out"));
  CHECK(found.others[1].contains("kim.zip is left out: this is a zip archive"));
}

TEST_CASE("no name in the table of a class becomes a formula, or reaches the terminal as a command") {
  for (const char* name : {"\t=1+1", "\r@a", " +1", "\u00a0=1", "＝1", "="}) CHECK(to_csv({{name}}).starts_with("\"'"));
  CHECK(to_csv({{"-", "a\x1b[2J\"b"}}) == "\"-\",\"a\\x1b[2J\"\"b\"\n");
  CHECK(table_text(Table{{"a\x1b[2J"}}) == "a\\x1b[2J\n");
}

}  // namespace
}  // namespace kubeloop::lab
