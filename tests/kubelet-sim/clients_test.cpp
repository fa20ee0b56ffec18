// Runs the scripts of tests/golden/clients.txt in a small cluster with nginx, its Service and an Ingress.
#include "libs/api/resource.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/shell.hpp"
#include "tests/kubelet-sim/kubelet_world.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class ClientsWorld : public KubeletWorld {
 public:
  ClientsWorld() {
    run_for(1s);
    give_network();
    create(api::kServices, R"({"metadata": {"name": "web"},
      "spec": {"type": "NodePort", "clusterIP": "10.96.1.1", "ports": [{"port": 80, "nodePort": 30080}]}})");
    create(api::kEndpointSlices, R"({"metadata": {"name": "web", "labels": {"kubernetes.io/service-name": "web"}},
      "addressType": "IPv4", "endpoints": [{"addresses": ["10.128.1.2"]}], "ports": [{"port": 80}]})");
    create(api::kIngresses, R"({"metadata": {"name": "web"}, "spec": {"rules": [{"host": "shop.test", "http": {"paths":
      [{"path": "/", "pathType": "Prefix", "backend": {"service": {"name": "web", "port": {"number": 80}}}}]}}]}})");
    create(api::kNetworkPolicies, R"({"metadata": {"name": "mute"},
      "spec": {"podSelector": {"matchLabels": {"run": "mute"}}, "policyTypes": ["Egress"]}})");
    start("web", "nginx:1.27");
    start("box", "busybox:1.36");
    start("old", "busybox:1.28");
    start("mute", "busybox:1.36");
    start("gnu", "debian:12");
    inside("gnu").has_every_program = true;
  }

  std::string run(const std::string& pod, const std::string& script) {
    const Pipe output;
    const auto process = inside(pod).spawn(command_body({"sh", "-c", script}));
    process->streams = {std::make_shared<Stream>(), output.writer, output.writer};
    const auto began = hub.loop.now();
    run_until(1min, [&] { return process->exit_code().has_value(); });
    return fmt::format("{}exit {} after {}s", output.reader->take().value_or(""), process->exit_code().value_or(-1),
                       (hub.loop.now() - began) / 1s);
  }

 private:
  Container& inside(const std::string& pod) {
    return *sim->runtime().find("node-1", identity_of(*sim->find_pod("default/" + pod)))->latest("c")->inside;
  }
  void create(const api::Resource& kind, const char* text) {
    const auto answer = hub.post(kind.path("default", ""), Json::parse(text));
    REQUIRE_MESSAGE(answer.code == 201, answer.body);
  }
  void start(const std::string& name, const std::string& image) {
    auto pod = pod_body(name, image, "node-1");
    pod["metadata"]["labels"]["run"] = name;
    if (name != "web") pod["spec"]["containers"][0]["command"] = {"sleep", "1d"};
    create_pod(pod);
    REQUIRE(run_until(1min, [&] { return has_phase(name, "Running"); }));
  }
};

TEST_CASE("the network commands have their usual output, exit codes and timeouts") {
  ClientsWorld world;
  const auto table = tests::read_text(source_folder() + "/tests/golden/clients.txt");
  REQUIRE(!table.empty());
  std::string script, output;
  std::size_t at = 0;
  for (auto view : split(table, '\n')) {
    const std::string line(view);
    if (line.empty() || line.starts_with('#')) continue;
    if (const auto prompt = line.find("$ "); prompt != line.npos) {
      script = line.substr(prompt + 2);
      output = world.run(line.substr(0, prompt), script);
      at = 0;
    } else if (at != output.npos) {
      at = output.find(line, at);
      CHECK_MESSAGE(at != output.npos, script, "\nlacks: ", line, "\n", output);
    }
  }
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
