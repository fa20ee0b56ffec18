// Makes the keys of a kubeadm cluster in virtual time, connects its clients, and waits for its start.
#include "features/toolbox/static-pods/manifest_control_plane.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "apiserver/request/flow_log.hpp"
#include "features/toolbox/clusters/kubeadm_objects.hpp"
#include "features/toolbox/control-plane/daemon_rules.hpp"
#include "features/toolbox/static-pods/api_port.hpp"
#include "features/toolbox/static-pods/memory_daemons.hpp"
#include "features/toolbox/static-pods/memory_stores.hpp"
#include "kubelet-sim/kubeadm_options.hpp"
#include "kubelet-sim/kubelet_sim.hpp"
#include "libs/base/crypto/certificate_facts.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/crypto/issuing.hpp"
#include "libs/base/crypto/seeded_randomness.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kManifestStartTimeout = 1min, kManifestStartPoll = 20ms;
constexpr std::array kManifestComponents = {kubelet_sim::Component::kApiServer, kubelet_sim::Component::kScheduler,
                                            kubelet_sim::Component::kControllerManager};

crypto::Validity validity_of_own_certificates(WallTime now) {
  return crypto::Validity(now - 1h, std::chrono::years(10));
}

// The key of the tokens is not RSA as on daemons, which would take as long to make as the whole cluster to start.
kubelet_sim::kubeadm::ClusterPlan plan_with_seeded_keys(WallTime now, KubernetesRelease release) {
  kubelet_sim::kubeadm::ClusterPlan plan;
  plan.release = release;
  plan.ca = crypto::make_ca("kubernetes", validity_of_own_certificates(now)).value();
  plan.token_key = crypto::make_private_key("P-256").value();
  return plan;
}

std::string api_address_at(std::string_view host) {
  return fmt::format("{}:{}", host, kubelet_sim::kApiServerPort);
}

// The kubelets keep the credentials with which they began. Returns "" unless these are from another CA.
std::string refusal_of_new_ca(const api::KubeConfig& own, const kubelet_sim::ApiServerTrust& trust, WallTime now) {
  const auto is_foreign = [now](const std::string& certificate, const std::string& cas) {
    return crypto::verification_error(certificate, cas, now).contains("unknown authority");
  };
  if (is_foreign(trust.serving_certificate, own.ca_pem) || is_foreign(own.client_certificate_pem, trust.client_cas))
    return "a new CA is not simulated in virtual time; no kubelet can connect";
  return "";
}

struct ControlPlaneParts {
  ControlPlaneParts(SimLoop& loop, const Env& env, http::Transport& kubelets, ManifestControlPlaneOptions options)
      : randomness(env.rng.fork("cryptography")),
        plan(plan_with_seeded_keys(env.clock.wall(), env.release)),
        is_new(options.objects.empty()),
        stores(options.objects),
        around{loop,     env.child("daemons"), std::make_shared<ApiPort>(), stores,
               kubelets, options.latency,      std::move(options.on_defect)},
        daemons(std::make_unique<MemoryDaemons>(around)),
        admin(kubeconfig_of("kubernetes-admin", {"system:masters"})),
        of_kubelets(kubeconfig_of("system:kubeloop:kubelet-sim", {})) {}

  api::KubeConfig kubeconfig_of(const std::string& user, const std::vector<std::string>& groups) const {
    const auto validity = validity_of_own_certificates(around.env.clock.wall());
    auto credential = crypto::make_client_certificate(plan.ca, user, groups, validity).value();
    return {.server = "https://" + api_address_at(plan.address),
            .ca_pem = plan.ca.certificate_pem,
            .client_certificate_pem = std::move(credential.certificate_pem),
            .client_key_pem = std::move(credential.key_pem)};
  }

  Result<std::unique_ptr<http::CuttableTransport>> connect(const std::string& name, const api::KubeConfig& config,
                                                           Duration latency) const {
    const std::vector<std::string> addresses = {api_address_at(plan.address), api_address_at("127.0.0.1"),
                                                api_address_at(kubelet_sim::kubeadm::kControlPlaneName)};
    return around.port->connect({name, config, addresses, latency});
  }

  // "" if there is none.
  std::string first_missing_part(const kubelet_sim::KubeletSim& kubelets) const {
    for (const auto component : kManifestComponents) {
      const MemoryProcess* process = daemons->find(component);
      if (!process || !process->is_ready()) return fmt::format("the {} is not ready", daemon_program(component));
    }
    if (!kubelets.is_synced()) return "the kubelets have not listed their pods";
    for (const auto& node : kubelets.node_names()) {
      if (kubelets.is_node_running(node) && !kubelets.has_node_reported(node)) return node + " has not reported";
    }
    return "";
  }

  std::shared_ptr<apiserver::FlowLog> flow_log() const {
    const MemoryProcess* server = daemons->find(kubelet_sim::Component::kApiServer);
    return server ? server->flow_log() : nullptr;
  }

  crypto::SeededRandomness randomness;
  kubelet_sim::kubeadm::ClusterPlan plan;
  bool is_new;
  MemoryStores stores;
  DaemonSurroundings around;
  std::unique_ptr<MemoryDaemons> daemons;
  api::KubeConfig admin, of_kubelets;
};

class MemoryControlPlane final : public ManifestControlPlane {
 public:
  MemoryControlPlane(SimLoop& loop, const Env& env, http::Transport& kubelets, ManifestControlPlaneOptions options)
      : state_(loop, env, kubelets, std::move(options)) {}

  void add_to(kubelet_sim::Options& machines) const override {
    // It does not own the daemons, because they must end before their stores, wherever a copy of `machines` is kept.
    const std::shared_ptr<kubelet_sim::DaemonHost> host(std::shared_ptr<void>(), state_.daemons.get());
    const Clock* clock = &state_.around.env.clock;
    const auto follow = [own = state_.of_kubelets, clock](const kubelet_sim::ApiServerTrust& trust,
                                                          const std::vector<std::string>& /*keys*/) {
      return refusal_of_new_ca(own, trust, clock->wall());
    };
    machines.add_control_plane({state_.plan, host, follow});
  }

  awaitable<Result<void>> wait_until_serving(const kubelet_sim::KubeletSim& kubelets) override {
    const Env& env = state_.around.env;
    const Instant deadline = env.clock.now() + kManifestStartTimeout;
    for (;;) {
      const std::string missing = state_.first_missing_part(kubelets);
      if (missing.empty()) break;
      if (env.clock.now() >= deadline) co_return failure(504, "Timeout", missing);
      co_await sleep_for(env, kManifestStartPoll);
    }
    const auto transport = connect_as("admin");
    const client::ApiClient client(*transport, client::ClientIdentity{"kubeadm"});
    if (state_.is_new) co_return co_await create_kubeadm_objects(client, state_.plan);
    co_return co_await renew_cluster_info(client, state_.plan);
  }

  awaitable<void> stop() override {
    co_await state_.daemons->stop();
  }

  const api::KubeConfig& admin_kubeconfig() const override {
    return state_.admin;
  }

  Result<std::unique_ptr<http::CuttableTransport>> connect(const api::KubeConfig& config) const override {
    return state_.connect("client", config, Duration::zero());
  }

  std::unique_ptr<http::CuttableTransport> connect_as(const std::string& name) const override {
    if (name == "admin") return state_.connect(name, state_.admin, Duration::zero()).value();
    return state_.connect(name, state_.of_kubelets, state_.around.latency).value();
  }

  bool runs(const std::string& program) const override {
    return std::ranges::any_of(kManifestComponents, [&](kubelet_sim::Component component) {
      const MemoryProcess* process = state_.daemons->find(component);
      return program == daemon_program(component) && process && !process->exit_code();
    });
  }

  scheduler::Scheduler* scheduler() const override {
    const MemoryProcess* process = state_.daemons->find(kubelet_sim::Component::kScheduler);
    return process ? static_cast<scheduler::Scheduler*>(process->component()) : nullptr;
  }

  std::uint64_t flow_events() const override {
    const auto log = state_.flow_log();
    return state_.around.flow_events + (log ? log->next_number() - 1 : 0);
  }

  std::string history_hash() const override {
    const auto log = state_.flow_log();
    return log ? crypto::sha256_hex(state_.around.history_hash + log->digest()) : state_.around.history_hash;
  }

 private:
  ControlPlaneParts state_;
};

}  // namespace

std::unique_ptr<ManifestControlPlane> make_memory_control_plane(SimLoop& loop, const Env& env,
                                                                http::Transport& kubelets,
                                                                ManifestControlPlaneOptions options) {
  return std::make_unique<MemoryControlPlane>(loop, env, kubelets, std::move(options));
}

}  // namespace kubeloop::simulator
