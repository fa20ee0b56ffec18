// The program apiserver in virtual time: the same flags and files, with a store in memory and an ApiPort.
#include "apiserver/admission/webhooks/dialer.hpp"
#include "apiserver/request/flow_log.hpp"
#include "apiserver/server/server_setup.hpp"
#include "clusters/cluster/cost_table.hpp"
#include "features/toolbox/static-pods/api_port.hpp"
#include "features/toolbox/static-pods/memory_process.hpp"
#include "features/toolbox/static-pods/memory_stores.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/http/tls_settings.hpp"
#include "libs/http/web_client.hpp"

namespace kubeloop::simulator {
namespace {

// Its clients run in node mode, where they open no socket: each call fails as a refused connection.
class RefusedDialer final : public apiserver::WebhookDialer {
 public:
  using Opened = Result<std::shared_ptr<http::Transport>>;

  explicit RefusedDialer(const Env& env) : WebhookDialer(apiserver::DialerOptions()), env_(env) {}

  Opened open_url(const http::AbsoluteUrl& url, const http::ClientTls& tls) override {
    return http::make_web_client(env_.child("webhooks"), {.server = url, .tls = tls});
  }
  Opened open_local(const apiserver::HandedPort& /*port*/, const http::ClientTls& /*tls*/) override {
    return failure(400, "BadRequest", "no port of a pod is handed to the host");
  }

 private:
  const Env& env_;
};

class ApiServerProcess final : public MemoryProcess {
 public:
  using MemoryProcess::MemoryProcess;

  bool is_ready() const override { return hub_ && hub_->is_serving(); }
  std::shared_ptr<apiserver::FlowLog> flow_log() const override { return hub_ ? hub_->flow_log() : nullptr; }

 private:
  awaitable<int> run() override {
    auto arguments = argument_pointers();
    const auto parsed = apiserver::parse_server_options(static_cast<int>(arguments.size()), arguments.data());
    if (parsed.exit_code) co_return *parsed.exit_code;
    open_log(parsed.options.verbosity);
    env_.release = parsed.options.release;
    auto opened = make_hub(parsed.options);
    if (opened) opened = listen(parsed.options);
    if (!opened) co_return fail(opened.error());
    env_.log.info("starting, store memory");
    auto started = co_await apiserver::check_store_fits_release(env_, *store_, parsed.options);
    if (started) started = co_await hub_->start();
    if (!started) {
      env_.log.error("the store cannot be read: {}", started.error().message());
      co_return 1;
    }
    env_.log.child("server").info("ready port={}", parsed.options.secure_port);
    co_await hub_->until_stopped();
    co_return 0;
  }

  Result<void> make_hub(const apiserver::ServerProgramOptions& options) {
    constexpr std::size_t kDecodedHubObjects = 4096;
    auto keys = apiserver::read_encryption_file(options);
    if (!keys) return failure(keys.error());
    auto store = around_.stores.open(request().store, env_, std::move(*keys));
    if (!store) return failure(store.error());
    store_ = std::move(*store);
    auto chosen = apiserver::open_hub_options(options, env_);
    if (!chosen) return failure(chosen.error());
    chosen->store_name = "memory";
    chosen->reports_process = false;
    chosen->stage_costs = stage_costs();
    chosen->decoded_objects = kDecodedHubObjects;
    chosen->nodes = &around_.kubelets;
    chosen->webhook_dialer = std::make_shared<RefusedDialer>(env_);
    auditor_ = chosen->auditor;
    hub_ = std::make_unique<apiserver::Hub>(env_.child("server").child("hub"), *store_, std::move(*chosen));
    apiserver::apply_schema_flags(options, *hub_);
    return {};
  }

  Result<void> listen(const apiserver::ServerProgramOptions& options) {
    auto read = apiserver::read_server_tls(options, env_.clock.wall());
    if (!read) return failure(read.error());
    http::ServerTls tls = read->value_or(http::ServerTls());  // in node mode there is always a certificate
    if (auto usable = http::check_server_tls(tls); !usable) return usable;
    if (!request().serves_cluster) return {};
    is_listening_ = true;
    around_.port->listen(env_, [this](http::Request request) { return serve(std::move(request)); }, std::move(tls));
    return {};
  }

  awaitable<http::Response> serve(http::Request request) {
    if (!is_listening_) co_return http::status_response(503, "ServiceUnavailable", "the API server is down");
    co_return co_await hub_->handle(std::move(request));
  }

  void disconnect() override {
    if (std::exchange(is_listening_, false)) around_.port->close();
    if (store_) store_->close();
  }

  awaitable<void> clean_up() override {
    if (!hub_) co_return;
    co_await hub_->stop();
    if (auditor_) co_await auditor_->stop();
    const auto log = std::exchange(hub_, nullptr)->flow_log();
    around_.history_hash = crypto::sha256_hex(around_.history_hash + log->digest());
    around_.flow_events += log->next_number() - 1;
  }

  std::unique_ptr<OpenedMemoryStore> store_;  // requests that have not ended with the hub still ask it
  std::shared_ptr<apiserver::Auditor> auditor_;
  std::unique_ptr<apiserver::Hub> hub_;
  bool is_listening_ = false;
};

}  // namespace

std::shared_ptr<MemoryProcess> make_api_server_process(DaemonSurroundings& around, kubelet_sim::DaemonRequest request,
                                                       int number) {
  return std::make_shared<ApiServerProcess>(around, std::move(request), number);
}

}  // namespace kubeloop::simulator
