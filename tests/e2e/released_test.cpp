// Opens the files that released programs wrote (tests/released/) with today's programs, and refuses newer formats.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <filesystem>

#include "tests/e2e/cluster_fixture.hpp"

namespace kubeloop::tests {
namespace {

using nlohmann::json;

// An archive, unpacked into a home of its own. Nothing in it points to a folder, port or process of somebody else.
class Released {
 public:
  explicit Released(const std::string& commit) {
    const std::string archive = source_folder() + "/tests/released/" + commit + ".tar.gz";
    REQUIRE(run_command({"tar", "--no-same-owner", "-xzf", archive, "-C", home.path()}).code == 0);
    for (const auto& entry : std::filesystem::directory_iterator(home.file("state"))) {
      if (std::filesystem::exists(entry.path() / "cluster.json"))
        move_cluster("state/" + entry.path().filename().string());
    }
  }
  Released(const Released&) = delete;
  ~Released() {
    home.kubeloop({"lab", "stop", "--all"});
    for (const char* name : {"killed", "own"}) home.kubeloop({"down", "--name", name});
  }

  json read(const std::string& name) const { return json::parse(read_text(home.file(name))); }

  std::string succeed(const std::vector<std::string>& arguments) const {
    const auto result = home.kubeloop(arguments);
    REQUIRE_MESSAGE(result.code == 0, result.all());
    return result.all();
  }

  void start_own_cluster(const std::string& option, const std::string& file) const {
    succeed({"up", "--name", "own", "--port", std::to_string(simulator::find_free_port()), option, home.file(file)});
  }

  void wait_for(const std::string& cluster, json checks) const {
    for (std::size_t i = 0; i < checks.size(); ++i) checks[i]["name"] = fmt::format("check-{}", i);
    const json file = {{"apiVersion", "kubeloop.dev/v1"},
                       {"kind", "Checks"},
                       {"metadata", {{"name", "released"}}},
                       {"spec", {{"checks", checks}}}};
    write_text(home.file("checks.yaml"), file.dump());
    succeed({"check", home.file("checks.yaml"), "--name", cluster, "--watch"});
  }

  // Every object that kubectl has listed is there, with its identity and its content.
  void find_all(const std::string& cluster, const std::string& listing) const {
    json checks = json::parse(R"([{"object": "configmap/shop/deleted", "absent": true},
      {"objects": "pods", "namespace": "shop", "condition": "Ready", "count": 3}])");
    json list = read(listing);
    for (json& object : list["items"]) {
      const json metadata = object["metadata"];
      const std::string namespace_ = metadata.contains("namespace") ? metadata.value("namespace", "") + "/" : "";
      const std::string path = object.value("kind", "") + "/" + namespace_ + metadata.value("name", "");
      if (path.ends_with("/kube-root-ca.crt")) object.erase("data");  // follows the certificates
      for (const char* key : {"apiVersion", "kind", "metadata", "status"}) object.erase(key);
      for (const char* key : {"uid", "creationTimestamp", "labels", "ownerReferences"}) {
        if (metadata.contains(key)) object["metadata"][key] = metadata[key];
      }
      checks.push_back({{"object", path}, {"matches", object}});
    }
    CHECK(checks.size() > 15);
    wait_for(cluster, checks);
  }

  Home home;
  bool keeps_certificates = true;

 private:
  void replace_in(const std::string& name, const std::string& from, const std::string& to) const {
    if (!std::filesystem::exists(home.file(name))) return;
    std::string text = read_text(home.file(name));
    for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
      text.replace(at, from.size(), to);
    }
    write_text(home.file(name), text);
  }

  bool are_certificates_valid() const {
    const std::string made = read("killed.json")["items"].back()["metadata"]["creationTimestamp"];
    const std::string now = run_command({"date", "-u", "+%FT%TZ"}).out;
    return now > made && std::stoi(now) < std::stoi(made) + 9;
  }

  void move_cluster(const std::string& folder) {
    constexpr int kImpossiblePid = 5'000'000;  // Linux counts up to 4,194,304
    for (const char* file : {"/cluster.json", "/attempt.json"}) {
      replace_in(folder + file, "/tmp/kubeloop-released", home.path());
    }
    json record = read(folder + "/cluster.json");
    const int port = simulator::find_free_port();
    std::vector<std::string> kubeconfigs = {"config", folder + "/kubeconfig"};
    for (const auto& entry : std::filesystem::directory_iterator(home.file(folder + "/credentials"))) {
      kubeconfigs.push_back(folder + "/credentials/" + entry.path().filename().string());
    }
    for (const auto& file : kubeconfigs) {
      replace_in(file, "127.0.0.1:" + record["port"].dump(), fmt::format("127.0.0.1:{}", port));
    }
    record["port"] = port;
    for (json& daemon : record["daemons"]) {
      daemon["pid"] = kImpossiblePid;
      daemon["port"] = port;
    }
    write_text(home.file(folder + "/cluster.json"), record.dump(2));
    keeps_certificates = are_certificates_valid();
    if (!keeps_certificates) std::filesystem::remove(home.file(folder + "/pki/complete"));
  }
};

TEST_CASE("the folder of a released cluster starts again after its daemons were killed, with all objects") {
  for (const char* commit : {"377f91a", "74e0bea"}) {
    INFO(std::string(commit));
    const Released released(commit);
    const std::string authority = read_text(released.home.file("state/killed/pki/ca.crt"));
    released.succeed({"up", "--name", "killed"});
    released.find_all("killed", "killed.json");
    CHECK((read_text(released.home.file("state/killed/pki/ca.crt")) == authority) == released.keeps_certificates);
  }
}

TEST_CASE("a released data folder has all objects in a new cluster, and each cluster keeps them in 1.37") {
  for (const std::string commit : {"377f91a", "74e0bea"}) {
    INFO(commit);
    const Released released(commit);
    const auto upgrade = [&released](const std::string& name) {
      released.succeed({"up", "--name", name, "--kubernetes-version", "1.37"});
      released.wait_for(name, json::parse(R"([{"object": "node/node-1", "shows": {"VERSION": "v1.37.0+kubeloop"}}])"));
    };
    upgrade("killed");
    released.find_all("killed", "killed.json");
    released.start_own_cluster("--data-dir", "data");
    released.find_all("own", "stopped.json");
    upgrade("own");
    released.find_all("own", "stopped.json");
    if (commit != "74e0bea") continue;
    upgrade("lab-small");
    CHECK(contains(released.succeed({"lab", "check", "small", "--watch"}), "9 of 10 points"));
  }
}

TEST_CASE("a released imported state starts, and a diff with it or its recording says what to do again") {
  const Released released("74e0bea");
  released.start_own_cluster("--cluster-config", "imported/cluster.yaml");
  released.wait_for("own", json::parse(R"([{"objects": "nodes", "count": 2},
    {"object": "node/node-1", "matches": {"metadata": {"labels": {"disk": "ssd"}}}},
    {"object": "deployment/shop/web"}, {"object": "service/shop/web"},
    {"objects": "pods", "namespace": "shop", "condition": "Ready", "count": 3}])"));
  const Home& home = released.home;
  const std::string replay = home.file("imported/replay.yaml");
  const auto compared = home.kubeloop({"sched", "diff", home.file("recording.json"), replay});
  CHECK(compared.code == 1);
  CHECK(contains(compared.all(), "record again"));
  const auto recorded = home.kubeloop({"sched", "record", replay});
  CHECK(recorded.code == 1);
  CHECK(contains(recorded.all(), "import again"));
  released.succeed({"import", home.file("imported/state.json"), "--out", home.file("again")});
  const std::string again = home.file("again/replay.yaml");
  released.succeed({"sched", "record", again, "--out", home.file("again.json")});
  CHECK(contains(released.succeed({"sched", "diff", home.file("again.json"), again}), "again-replay.* 3 pods"));
}

TEST_CASE("a released attempt at a lab goes on with its hints, its work and its containers, and its result counts") {
  const Released released("74e0bea");
  CHECK(contains(released.succeed({"lab", "results", released.home.file("result.json")}), "ada +90% \\(saw solution"));
  CHECK(contains(released.succeed({"lab", "task", "small"}), "hint` costs 2 points"));
  // Until then, the node names the port of the released kubelet.
  const json port = released.read("state/lab-small/cluster.json")["daemons"]["kubelet-sim"]["port"];
  json served = {{"object", "node/node-1"}};
  served["matches"]["metadata"]["annotations"]["kubeloop.dev/served-at"] = "127.0.0.1:" + port.dump();
  released.wait_for("lab-small", json::array({served}));
  released.wait_for("lab-small", json::parse(R"([{"exec-in":
    {"pod": "box", "command": ["cat", "/tmp/note"], "stdout": {"equals": "from the setup"}}}])"));
  CHECK(contains(released.succeed({"lab", "check", "small", "--watch"}), "9 of 10 points \\(1 deducted"));
  CHECK(read_text(released.home.file("state/lab-small/work/notes.txt")) == "my notes\n");
}

TEST_CASE("today's files have a format mark, and a file of a newer format is refused and stays as it is") {
  const Released released("74e0bea");
  const Home& home = released.home;
  auto check_refusal = [&](const std::string& name, const std::vector<std::string>& arguments, int format = 1,
                           int written = 0) {
    const std::string before = read_text(home.file(name));
    json newer = json::parse(before);
    CHECK_MESSAGE(newer["format"] == (written > 0 ? written : format), name);
    newer["format"] = format + 1;
    write_text(home.file(name), newer.dump());
    const auto result = home.kubeloop(arguments);
    CHECK(result.code == 1);
    const auto refusal = fmt::format("has format {}, and this kubeloop reads up to format {}", format + 1, format);
    CHECK_MESSAGE(contains(result.all(), refusal), result.all());
    CHECK(released.read(name) == newer);
    write_text(home.file(name), before);
  };
  released.succeed({"import", home.file("killed.json"), "--out", home.file("imported")});
  check_refusal("imported/state.json", {"run", home.file("imported/replay.yaml")}, 4);
  check_refusal("recording.json", {"sched", "diff", home.file("recording.json"), home.file("recording.json")}, 4, 1);
  check_refusal("result.json", {"lab", "results", home.file("result.json")}, 6, 1);

  const std::string snapshot = home.file("state/lab-small/data/containers");
  json containers = json::from_cbor(read_text(snapshot));
  containers["format"] = 3;
  std::string bytes;
  json::to_cbor(containers, bytes);
  write_text(snapshot, bytes);
  const auto resumed = home.kubeloop({"lab", "task", "small"});
  CHECK_MESSAGE(contains(resumed.all(), "containers has format 3, and this kubeloop reads"), resumed.all());
  CHECK(read_text(snapshot) == bytes);

  released.succeed({"lab", "reset", "small"});
  check_refusal("state/lab-small/attempt.json", {"lab", "check", "small"}, 2, 1);
  check_refusal("state/lab-small/start.json", {"lab", "check", "small"});
}

}  // namespace
}  // namespace kubeloop::tests
