// The configuration files of the kubelet and kubeadm, beside the verdicts of the real programs of v1.34.
#include "features/toolbox/console/config_check.hpp"

#include <fstream>

#include "features/toolbox/console/config_containerd.hpp"
#include "features/toolbox/console/kubelet_settings.hpp"
#include "tests/support/command.hpp"
#include "tests/toolbox/node_shell.hpp"
#include "tests/toolbox/setup_world.hpp"

namespace kubeloop::kubelet_sim {
namespace {

TEST_CASE("each field of a configuration file is read as the real program reads it") {
  std::ifstream file(source_folder() + "/tests/golden/node_configurations.jsonl");
  int count = 0;
  for (std::string line; std::getline(file, line); ++count) {
    const auto row = nlohmann::json::parse(line);
    const auto found = check_config_fields(row[0], row[2]);
    const std::string lenient = found.unknown.empty() ? "read" : "unknown";
    CHECK_MESSAGE(row[1] == (found.error.empty() ? lenient : "error"), line);
  }
  CHECK(count > 500);
}

TEST_CASE("the values in a configuration file get the verdict of the real program") {
  SetupWorld world(false);
  std::ifstream file(source_folder() + "/tests/golden/node_configuration_values.jsonl");
  int count = 0;
  for (std::string line; std::getline(file, line); ++count) {
    const auto row = nlohmann::json::parse(line);
    const std::string kind = row[0], real = row[2];
    Json document = row[1];
    if (kind == "KubeletConfiguration") {
      const std::string error = kubelet_value_error(document, {});
      CHECK_MESSAGE((real.empty() ? error.empty() : error.ends_with("invalid configuration: " + real)), line, error);
      continue;
    }
    document.update({{"apiVersion", "kubeadm.k8s.io/v1beta4"}, {"kind", kind}});
    const std::string said =
        world.on("controlplane", fmt::format("echo '{}' > c; kubeadm config validate --config c", document.dump()));
    // Only the field and the value are compared, because some reasons are shortened.
    const std::size_t first = real.starts_with('[') ? 1 : 0;
    std::string subject = real.substr(first, real.find(": ", real.find("value: ") + 7) - first);
    if (real.starts_with("error unmarshaling")) subject = "was not of the form";
    CHECK_MESSAGE((real.empty() ? said == "ok\n" : said.contains(subject)), line, said);
  }
  CHECK(count > 100);
}

TEST_CASE("containerd refuses a config.toml with a mistake") {
  const auto error = [](const char* text) {
    const auto setup = read_containerd_setup(text);
    return doctest::String(setup ? "" : setup.error().c_str());
  };
  using doctest::Contains;
  CHECK(error("version = 3\n[plugins.'a.b'\n") == Contains("failed to unmarshal TOML at row 2 column 15: toml: "));
  CHECK(error("[a]\n[b]\n[a]") == Contains("cannot redefine existing table 'a'"));
  CHECK(error("a = 1\na = 2") == Contains("cannot redefine existing integer 'a'"));
  for (const char* wrong : {"a = True", "a = runc", "a: 1", "a = 'b", "a = [1 2]", "a = 1 b = 2", "a = {b = 1", "= 1",
                            "a = \"\\q\"", "a = [[[[[[[[[[[[[[[[[[[[[[[[", "[\n", "a = 1.2.3", "a = 2026-13-01",
                            "version = '3'", "disabled_plugins = 'cri'"})
    CHECK_MESSAGE(error(wrong) == Contains("failed to unmarshal TOML"), std::string(wrong));
  std::string deep_key;
  while (deep_key.size() < 400'000) deep_key += "a.";
  CHECK(error((deep_key + "a = 1").c_str()) == Contains("too many dots"));
  CHECK_FALSE(read_containerd_setup("disabled_plugins = [ # none, or\n  \"\\u0063ri\"]").value().serves_cri);
  CHECK(error("version = 4") == Contains("equal to or less than `3`"));
  CHECK(error("version = 2\ndisabled_plugins = ['cri']") == Contains("invalid disabled plugin URI"));
  CHECK(error("# c\r\na = [ # d\n 'x', {b = 1}, {b = 2},\n]\n[[t]]\nb.c = \"\"\"x\n\"\"\"\n[[t]]\nb.c = -1_0 # e\n") ==
        "");
}

TEST_CASE("containerd reads its file when it starts") {
  NodeShell node;
  using doctest::Contains;
  const std::string restart = " /etc/containerd/config.toml; systemctl restart containerd; sleep 1; journalctl -n 9";
  CHECK(node.run("containerd config default >" + restart) == Contains("options.SystemdCgroup is not simulated"));
  CHECK(node.run("echo '[' >>" + restart) == Contains("containerd: failed to unmarshal TOML at row"));
  CHECK(node.run("systemctl is-active containerd") == "activating\n");
  node.run("echo 'disabled_plugins = [\"cri\"]' >" + restart);
  CHECK(node.run("sleep 11; journalctl -u kubelet -n 2") == Contains("unknown service runtime.v1.RuntimeService"));
}

TEST_CASE("containerd creates its socket at each start, for the group of its file") {
  NodeShell node;
  const std::string restart = "; systemctl restart containerd; sleep 1; stat -c %a:%g /run/containerd/containerd.sock";
  CHECK(node.run("chmod 666 /run/containerd/containerd.sock" + restart) == "660:0\n");
  CHECK(node.run("printf '[grpc]\\ngid = 7\\n' > /etc/containerd/config.toml" + restart) == "660:7\n");
}

TEST_CASE("the journal names the settings of the kubelet that are unknown or have no effect") {
  NodeShell node;
  const std::string restart = " /var/lib/kubelet/config.yaml; systemctl restart kubelet; journalctl -u kubelet -n 4";
  CHECK_FALSE(node.run("echo 'maxPods: 9' >>" + restart) == doctest::Contains("not simulated"));
  CHECK(node.run("echo 'podPidsLimit: 9' >>" + restart) ==
        doctest::Contains("the effect of podPidsLimit is not simulated"));
  CHECK(node.run("echo 'maxpods: 9' >>" + restart) == doctest::Contains("unknown field"));
  CHECK(node.run("sed -i s/false/flase/" + restart) == doctest::Contains("anonymous.enabled of type bool"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
