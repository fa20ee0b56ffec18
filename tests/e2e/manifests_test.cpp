// Applies all of manifests/ with the newest installed kubectl, in both ways, as people do again and again: the
// second time nothing may change, and `kubectl diff` finds nothing.
#include <doctest/doctest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <regex>
#include <sstream>
#include <thread>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

constexpr int kManifests = 150;  // at least

// An API server alone, so that no controller changes what was applied.
class ManifestHub {
 public:
  explicit ManifestHub(std::string kubectl)
      : kubectl_(std::move(kubectl)),
        process_({program("apiserver"), "--insecure", "--store=memory", "--secure-port=0"}) {
    REQUIRE_MESSAGE(process_.wait_for_output("ready port=[0-9]+"), process_.output());
    std::smatch found;
    const std::string text = process_.output();
    std::regex_search(text, found, std::regex("ready port=([0-9]+)"));
    server_ = "--server=http://127.0.0.1:" + found[1].str();
    run({"create", "namespace", "concepts"});
    // Pods get no volume for a token, so that their lists stay as they were applied.
    write_text(home_.file("account"),
               "{\"apiVersion\": \"v1\", \"kind\": \"ServiceAccount\", \"metadata\": {\"name\": \"default\"}, "
               "\"automountServiceAccountToken\": false}");
    run({"create", "-f", home_.file("account")});
  }

  CommandResult run(std::vector<std::string> arguments) const {
    arguments.insert(arguments.begin(), {kubectl_, server_, "--cache-dir", home_.file("cache")});
    write_text(
        home_.file("config"),
        "{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {namespace: concepts}}]}");
    auto environment = home_.environment();
    environment["KUBECONFIG"] = home_.file("config");
    return run_command(arguments, environment, "", 240);
  }

  // The revision of each object of each kind.
  std::map<std::string, std::string> revisions() const {
    std::string kinds;
    std::istringstream names(run({"api-resources", "--verbs=list", "-o", "name"}).out);
    for (std::string name; std::getline(names, name);) {
      if (!name.starts_with("events")) kinds += (kinds.empty() ? "" : ",") + name;
    }
    std::map<std::string, std::string> all;
    const auto listed = nlohmann::json::parse(run({"get", kinds, "-A", "-o", "json"}).out, nullptr, false);
    for (const auto& object : listed.value("items", nlohmann::json::array())) {
      const auto& metadata = object["metadata"];
      const auto name = object["kind"].get<std::string>() + " " + metadata["name"].get<std::string>();
      all[name] = metadata.value("resourceVersion", "");  // a ComponentStatus has none
    }
    return all;
  }

 private:
  std::string kubectl_;
  Home home_;
  RunningCommand process_;
  std::string server_;
};

// The lines that do not end as expected.
std::string other_lines(const std::string& output, const std::string& ending) {
  // For these, kubectl always sends a patch, which changes nothing: the server completes the claims of a StatefulSet,
  // and the selector of a budget is always replaced as a whole.
  static const std::regex kAlwaysPatched("^(statefulset.apps/database|poddisruptionbudget.policy/.*) configured$");
  std::string others;
  std::istringstream in(output);
  for (std::string line; std::getline(in, line);) {
    if (!line.ends_with(ending) && !std::regex_match(line, kAlwaysPatched)) others += line + "\n";
  }
  return others;
}

void apply_twice(const std::string& kubectl, bool is_server_side) {
  const ManifestHub hub(kubectl);
  const std::string folder = source_folder() + "/tests/e2e/manifests";
  std::vector<std::string> apply = {"apply", "--validate=strict", "-f", folder};
  if (is_server_side) apply.emplace_back("--server-side");
  const auto first = hub.run(apply);
  CHECK_MESSAGE(first.code == 0, first.err);
  CHECK(other_lines(first.out, is_server_side ? " serverside-applied" : " created") == "");
  CHECK(std::ranges::count(first.out, '\n') >= kManifests);

  const auto before = hub.revisions();
  CHECK(before.size() >= kManifests);
  const auto again = hub.run(apply);
  CHECK_MESSAGE(again.code == 0, again.err);
  CHECK(other_lines(again.out, is_server_side ? " serverside-applied" : " unchanged") == "");
  std::string changed;
  for (const auto& [name, revision] : hub.revisions()) {
    const auto known = before.find(name);
    if (known == before.end() || known->second != revision) changed += name + "\n";
  }
  CHECK(changed == "");
  if (!is_server_side) return;  // here, kubectl itself has compared each object already
  const auto difference = hub.run({"diff", "--server-side", "-f", folder});
  CHECK_MESSAGE(difference.code == 0, difference.all());
}

TEST_CASE("manifests of all concepts are accepted, and applying them again changes nothing") {
  const auto kubectls = find_kubectls();
  if (kubectls.empty()) {
    skip_test(kNoRecentKubectl);
    return;
  }
  std::thread server_side([&] { apply_twice(kubectls.back().path, true); });
  apply_twice(kubectls.back().path, false);
  server_side.join();
}

}  // namespace
}  // namespace kubeloop::tests
