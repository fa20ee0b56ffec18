// Gives the components of an envtest their credentials, starts them, and keeps them running.
#include "features/operators/envtest/supervisor.hpp"

#include <fmt/format.h>
#include <unistd.h>
#include <boost/asio/this_coro.hpp>

#include <cstdlib>
#include <filesystem>
#include <map>

#include "clusters/launcher/cluster_health.hpp"
#include "clusters/launcher/cluster_up.hpp"
#include "clusters/launcher/credentials.hpp"
#include "features/operators/envtest/plan.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/user_file.hpp"

namespace kubeloop::simulator {
namespace {

constexpr Duration kHubPoll = 10ms;
constexpr Duration kChildPoll = 200ms;
constexpr int kMostComponentStarts = 5;  // a start fails if another process has taken the kubelets' port meanwhile

// The suite does not say who has signed the hub's certificate, so the components cannot check it.
std::string unverified_kubeconfig(const std::string& server, const crypto::Credential& user) {
  api::KubeConfig config{.server = server, .skips_tls_verify = true};
  config.client_certificate_pem = user.certificate_pem;
  config.client_key_pem = user.key_pem;
  config.cluster_name = config.user_name = config.context_name = "envtest";
  return api::write_kubeconfig(config);
}

// The suite keeps the key of its CA to itself, so the hub has to trust a second one.
Result<void> write_component_credentials(const EnvtestPlane& plane, const std::string& folder, WallTime now) {
  const std::string suite_ca_file = api::last_value(plane.hub, "client-ca-file");
  const auto suite_ca = suite_ca_file.empty() ? Result<std::string>() : read_user_file(suite_ca_file);
  if (!suite_ca) return failure(suite_ca.error());
  const crypto::Validity validity(now - 1h);
  const auto ca = crypto::make_ca("kubeloop-envtest", validity);
  if (!ca) return failure(ca.error());
  std::map<std::string, std::string> files = {{"ca.crt", ca->certificate_pem},
                                              {"ca.key", ca->key_pem},
                                              {"client-ca.crt", *suite_ca + "\n" + ca->certificate_pem}};
  for (const auto& name : envtest_components(plane.parts)) {
    const std::string user = (name == "kubelet-sim" ? "system:kubeloop:" : "system:kube-") + name;
    const auto credential = crypto::make_client_certificate(*ca, user, {}, validity);
    if (!credential) return failure(credential.error());
    files[name + ".conf"] = unverified_kubeconfig(envtest_hub_url(plane.hub), *credential);
  }
  if (plane.on_start) {
    const auto admin = crypto::make_client_certificate(*ca, "kubeloop-recorder", {"system:masters"}, validity);
    if (!admin) return failure(admin.error());
    files["admin.conf"] = unverified_kubeconfig(envtest_hub_url(plane.hub), *admin);
  }
  for (const auto& [name, text] : files) {
    if (auto written = write_file(fmt::format("{}/{}", folder, name), text, 0600, Durability::kNone); !written) {
      return written;
    }
  }
  return {};
}

class EnvtestSupervisor {
 public:
  EnvtestSupervisor(const Env& env, boost::asio::io_context& context, EnvtestPlane plane, std::string folder)
      : env_(env), context_(context), plane_(std::move(plane)), folder_(std::move(folder)) {}

  awaitable<Result<int>> run() {
    if (auto written = write_component_credentials(plane_, folder_, env_.clock.wall()); !written) {
      co_return failure(written.error());
    }
    admit_components(plane_.hub, plane_.parts, folder_);
    if (auto begun = start("apiserver", api::flag_words(plane_.hub)); !begun) co_return failure(begun.error());
    const auto names = envtest_components(plane_.parts);
    const std::string client = names.empty() ? "admin" : names.front();
    const auto hub = connect_to_hub(env_, context_, folder_ + "/" + client + ".conf");
    if (plane_.on_start) {
      if (auto admin = connect_to_hub(env_, context_, folder_ + "/admin.conf")) plane_.on_start(std::move(*admin));
    }
    // An unusable address is the hub's to report.
    while (is_running("apiserver") && hub) {
      const std::string obstacle = co_await ask_server(env_, **hub);
      if (obstacle.empty()) break;
      co_await sleep_for(env_, kHubPoll);
    }
    while (is_running("apiserver")) {
      for (const auto& name : names) {
        if (auto kept = keep_running(name); !kept) co_return failure(kept.error());
      }
      co_await sleep_for(env_, kChildPoll);
    }
    co_return exit_code_of(children_.daemons["apiserver"].process);
  }

  awaitable<void> stop() {
    if (plane_.before_stop) co_await plane_.before_stop();
    co_await stop_daemons(env_, children_);
  }

 private:
  bool is_running(const std::string& name) { return state_of(children_.daemons[name].process) != ProcessState::kGone; }

  Result<void> start(const std::string& name, const std::vector<std::string>& flags) {
    DaemonStart start;
    start.argv = flags;
    start.argv.insert(start.argv.begin(), daemon_program(plane_.bin_dir, name));
    start.dies_with_parent = true;
    const auto process = spawn_daemon(start);
    if (!process) return failure(process.error());
    children_.daemons[name].process = *process;
    return {};
  }

  Result<void> keep_running(const std::string& name) {
    if (starts_[name] > 0) {
      if (is_running(name)) return {};
      const int code = exit_code_of(children_.daemons[name].process);
      if (starts_[name] == kMostComponentStarts) {
        return failure(500, "InternalError", fmt::format("{} keeps exiting with code {}", name, code));
      }
    }
    ++starts_[name];
    auto flags = envtest_component_flags(name, plane_.hub, plane_.parts, folder_, find_free_port());
    const std::string version = api::last_value(plane_.hub, "kubernetes-version");
    if (!version.empty()) flags.push_back("--kubernetes-version=" + version);
    return start(name, flags);
  }

  const Env& env_;
  boost::asio::io_context& context_;
  EnvtestPlane plane_;
  std::string folder_;
  ClusterRecord children_;
  std::map<std::string, int> starts_;
};

}  // namespace

awaitable<Result<int>> supervise_envtest(const Env& env, boost::asio::io_context& context, EnvtestPlane plane) {
  std::string folder = plane.scratch + "/kubeloop-components-XXXXXX";
  if (!mkdtemp(folder.data())) co_return failure(500, "InternalError", folder + ": cannot be created");
  EnvtestSupervisor supervisor(env, context, std::move(plane), folder);
  Result<int> outcome = 0;
  try {
    outcome = co_await supervisor.run();
  } catch (const boost::system::system_error& error) {
    if (error.code() != asio::error::operation_aborted) outcome = failure(500, "InternalError", error.what());
  }
  co_await asio::this_coro::reset_cancellation_state(asio::disable_cancellation());
  co_await supervisor.stop();
  std::error_code ignored;
  std::filesystem::remove_all(folder, ignored);
  co_return outcome;
}

}  // namespace kubeloop::simulator
