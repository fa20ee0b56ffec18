// Benchmark: the CPU time that authentication, RBAC and the audit log add to a `get`, with 200 roles and a growing
// number of bindings. It calls the hub directly, without TLS. Fails only if a request does, never for being slow.
#include <fmt/format.h>
#include <unistd.h>

#include <filesystem>

#include "apiserver/audit/auditor.hpp"
#include "apiserver/authentication/options.hpp"
#include "apiserver/hub/hub.hpp"
#include "apiserver/storage/memory_store.hpp"
#include "clusters/sim_loop.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/task_group.hpp"

namespace {

using namespace kubeloop;
using namespace kubeloop::apiserver;

constexpr int kRoles = 200, kRounds = 20, kGetsPerRound = 500;
const std::string kDefault = "/api/v1/namespaces/default", kRbac = "/apis/rbac.authorization.k8s.io/v1";
const std::string kAccount = "system:serviceaccount:default:robot";

struct Gate {
  const char* name;
  int bindings = 0;  // 0: no gate, as with --insecure
  bool is_audited = false;
  bool has_all_roles = false;  // the worst case: every binding names the sender
};
constexpr Gate kGates[] = {{"no gate"},
                           {"token, RBAC", 10},
                           {"token, RBAC", 1000},
                           {"token, RBAC", 10'000},
                           {"token, RBAC, all bindings the sender's", 1000, false, true},
                           {"token, RBAC, all bindings the sender's", 10'000, false, true},
                           {"token, RBAC, audit at level Metadata", 1000, true}};

awaitable<std::string> create_object(Hub& hub, std::string path, std::string body) {
  http::Request request("POST", std::move(path));
  request.peer = {"admin", {"system:masters"}};
  request.body = std::move(body);
  const auto response = co_await hub.handle(std::move(request));
  if (response.code != 201) throw std::runtime_error(response.text());
  co_return response.text();
}

// Paths and bodies. Only the last binding allows the request.
std::vector<std::pair<std::string, std::string>> objects_for(const Gate& gate) {
  std::vector<std::pair<std::string, std::string>> all;
  auto add = [&](const std::string& path, const std::string& name, const std::string& members) {
    all.emplace_back(path, fmt::format(R"({{"metadata":{{"name":"{}"}}{}}})", name, members));
  };
  auto bind = [&](bool is_local, const std::string& name, const std::string& role, const std::string& user) {
    add(kRbac + (is_local ? "/namespaces/default/rolebindings" : "/clusterrolebindings"), name,
        fmt::format(R"(,"roleRef":{{"kind":"ClusterRole","name":"{}"}},"subjects":[{{"kind":"User","name":"{}"}}])",
                    role, user));
  };
  add(kDefault + "/configmaps", "a", "");
  add(kDefault + "/serviceaccounts", "robot", "");
  for (int i = 0; i < kRoles; ++i) {
    add(kRbac + "/clusterroles", fmt::format("role-{}", i),
        fmt::format(R"(,"rules":[{{"verbs":["get","list"],"apiGroups":[""],"resources":["pods","kind{}"]}}])", i));
  }
  for (int i = 1; i < gate.bindings; ++i) {
    bind(i % 2 == 0, fmt::format("binding-{}", i), fmt::format("role-{}", i % kRoles),
         gate.has_all_roles ? kAccount : fmt::format("user-{}", i));
  }
  bind(true, "last", "view", kAccount);
  return all;
}

// Sets `fastest` to the time of one get in the fastest round: other processes only make a round slower.
awaitable<void> time_gets(const Env& env, Hub& hub, const Gate& gate, std::optional<Duration>& fastest) {
  (co_await hub.start()).value();
  for (const auto& [path, body] : objects_for(gate)) co_await create_object(hub, path, body);
  const std::string empty = "{}";
  const auto issued = co_await create_object(hub, kDefault + "/serviceaccounts/robot/token", empty);
  const std::string token = nlohmann::json::parse(issued)["status"]["token"];
  http::Request request("GET", kDefault + "/configmaps/a");
  if (gate.bindings > 0) request.headers.add("Authorization", "Bearer " + token);
  Duration best = Duration::max();
  for (int round = 0; round < kRounds; ++round) {
    const Duration began = thread_cpu_time();
    for (int i = 0; i < kGetsPerRound; ++i) {
      const auto response = co_await hub.handle(request);
      if (response.code != 200) throw std::runtime_error(response.text());
      co_await sleep_for(env, 100us);  // the audit log's timers run too
    }
    best = std::min(best, (thread_cpu_time() - began) / kGetsPerRound);
  }
  co_await hub.stop();
  fastest = best;
}

std::optional<Duration> measure_gate(const Gate& gate, HubOptions options) {
  simulator::SimLoop loop;
  NoFaults faults;
  const Env env(loop.executor(), loop, Rng(1), Log("gate_bench", make_spdlog_sink(""), LogLevel::kInfo), faults);
  const auto log = std::filesystem::temp_directory_path() / fmt::format("gate-bench-{}.log", getpid());
  options.is_insecure = gate.bindings == 0;
  if (gate.is_audited) {
    options.auditor = std::make_shared<Auditor>(loop, AuditPolicy{{AuditRule{.level = AuditLevel::kMetadata}}});
    auto in_place = [](Task work, Task done) { work(), done(); };
    options.auditor->backends.push_back(open_audit_log(env.child("audit"), {.path = log}, in_place).value());
  }
  MemoryStore store(env);
  Hub hub(env.child("hub"), store, std::move(options));
  TaskGroup tasks(env);
  std::optional<Duration> fastest;
  tasks.spawn("gets", time_gets(env, hub, gate, fastest));
  loop.run_until(loop.now() + 10min, [&] { return fastest.has_value(); });
  std::filesystem::remove(log);
  return fastest;
}

}  // namespace

int main() {
  auto authentication = std::make_shared<AuthenticationOptions>();
  authentication->service_accounts.keys = {crypto::SigningKey::make().value()};
  fmt::print("{:<40} {:>8} {:>10} {:>10}\n", "", "bindings", "us per get", "added");
  Duration without{};
  for (const auto& gate : kGates) {
    const auto took = measure_gate(gate, {.authentication = authentication});
    if (!took) return 1;
    if (gate.bindings == 0) without = *took;
    fmt::print("{:<40} {:>8} {:>10.2f} {:>10.2f}\n", gate.name, gate.bindings, *took / 1.0us,
               (*took - without) / 1.0us);
  }
}
