// Tests that no request holds the API server's event loop for long: its own watchdog (--longest-turn) must stay silent
// while very large and very odd requests are answered.
#include <doctest/doctest.h>
#include <fmt/format.h>

#include <nlohmann/json.hpp>

#include "clusters/launcher/process.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/task_group.hpp"
#include "libs/http/http_transport.hpp"
#include "tests/e2e/cluster_fixture.hpp"
#include "tests/support/effort.hpp"

namespace kubeloop::tests {
namespace {

using nlohmann::json;

constexpr const char* kNamespace = "/api/v1/namespaces/default/";

struct Question {
  std::string method, path, body;
  int code = 0;  // expected
  std::string content_type = "application/json";
  std::string accept = "application/json";
};

json object_of(const char* kind, const char* name) {
  return {{"apiVersion", "v1"}, {"kind", kind}, {"metadata", {{"name", name}}}};
}

json map_of(int entries, const std::string& key, const std::string& value) {
  json map = json::object();
  for (int i = 0; i < entries; ++i) map[key + std::to_string(i)] = value;
  return map;
}

std::string config_map(const char* name, json data) {
  json map = object_of("ConfigMap", name);
  map["data"] = std::move(data);
  return map.dump();
}

std::string pod(const char* name, int containers, const std::string& container, int labels) {
  json pod = object_of("Pod", name);
  pod["metadata"]["labels"] = map_of(labels, "-", "-");
  for (int i = 0; i < containers; ++i) {
    pod["spec"]["containers"].push_back(
        {{"name", container + (container == "c" ? "" : std::to_string(i))}, {"image", "a"}});
  }
  return pod.dump();
}

std::vector<Question> large_requests() {
  const std::string many = "application/json;as=Table;v=v1;g=meta.k8s.io";
  std::string yaml = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: yaml}\ndata:\n";
  for (int i = 0; i < 30'000; ++i) yaml += fmt::format("  k{}: \"v\"\n", i);
  std::string items;
  for (int i = 0; i < 675'000; ++i) items += "- a\n";
  const std::string maps = std::string(kNamespace) + "configmaps", pods = std::string(kNamespace) + "pods";
  return {
      {"POST", std::string(kNamespace) + "serviceaccounts", object_of("ServiceAccount", "default").dump(), 201},
      {"POST", maps, config_map("long", {{"k", std::string(900'000, 'x')}}), 201},
      {"POST", maps, config_map("many", map_of(60'000, "k", "v")), 201},
      {"GET", maps + "/many", "", 200, "", many},
      {"GET", maps, "", 200, "", many},
      {"GET", maps, "", 200, "", "application/yaml"},
      {"PATCH", maps + "/many", R"({"data":{"one":"more"}})", 200, "application/merge-patch+json"},
      {"PATCH", maps + "/many", R"({"data":{"two":"more"}})", 200, "application/strategic-merge-patch+json"},
      {"POST", maps, items, 400, "application/yaml"},
      {"POST", maps, yaml, 201, "application/yaml"},
      {"POST", maps, std::string(100'000, '['), 400},
      {"POST", pods, pod("labels", 1, "c", 80'000), 422},
      {"POST", pods, pod("equal", 10'000, "c", 0), 422},
      {"POST", pods, pod("containers", 10'000, "c-", 0), 201},
      {"DELETE", maps + "/many", "", 200},
      {"DELETE", maps, "", 200},
  };
}

awaitable<void> ask_all(http::Transport* transport, std::vector<Question> questions, bool* is_done) {
  for (const auto& question : questions) {
    http::Request request(question.method, question.path);
    request.headers.add("Content-Type", question.content_type);
    request.headers.add("Accept", question.accept);
    request.body = question.body;
    auto response = co_await transport->send(std::move(request));
    INFO(question.method, " ", question.path, " ", question.body.substr(0, 100));
    CHECK((response ? response->code : 0) == question.code);
  }
  *is_done = true;
}

// ./check runs other tests beside this one, perhaps on a slow machine.
const int kLongestTurnMs = effort(50, 20);

TEST_CASE("no request holds the event loop for more than 20 ms of CPU") {
  const int port = simulator::find_free_port();
  RunningCommand server({program("apiserver"), "--insecure", "--store=memory",
                         fmt::format("--longest-turn={}ms", kLongestTurnMs), fmt::format("--secure-port={}", port)});
  REQUIRE_MESSAGE(server.wait_for_output("ready port="), server.output());
  boost::asio::io_context context(1);
  RealClock clock(context);
  NoFaults faults;
  Env env(context.get_executor(), clock, Rng(1), Log(), faults);
  http::HttpTransportOptions options;
  options.port = static_cast<std::uint16_t>(port);
  auto transport = http::HttpTransport::make(context, env.child("client"), options);
  REQUIRE(transport);
  TaskGroup tasks(env);
  bool is_done = false;
  tasks.spawn("ask", ask_all(transport->get(), large_requests(), &is_done));
  while (!is_done && context.run_one() > 0) {
  }
  server.kill(SIGTERM);
  server.wait_for_output("stopped");
  CHECK_MESSAGE(!contains(server.output(), "the event loop was held"), server.output());
}

}  // namespace
}  // namespace kubeloop::tests
