// Runs a hub on a store in memory behind HTTPS, and follows that store.
#include "features/scheduling/schedulers/mirror_server.hpp"

#include <fmt/format.h>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>

#include <functional>
#include <map>
#include <optional>
#include <utility>

#include "apiserver/hub/hub.hpp"
#include "apiserver/storage/memory_store.hpp"
#include "features/scheduling/schedulers/absent_resources.hpp"
#include "features/scheduling/schedulers/transition_times.hpp"
#include "libs/api/kubeconfig.hpp"
#include "libs/base/crypto/certificates.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"
#include "libs/http/server.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kMaxNamedAbsentResources = 20;

// Real time for timers, but a date that can be set.
class MirrorClock final : public Clock {
 public:
  explicit MirrorClock(asio::io_context& context) : real_(context) {}
  Instant now() const override { return real_.now(); }
  WallTime wall() const override { return date ? *date : real_.wall(); }
  TimerId arm(Instant at, Task task) override { return real_.arm(at, std::move(task)); }
  bool disarm(TimerId id) override { return real_.disarm(id); }

  std::optional<WallTime> date;

 private:
  RealClock real_;
};

std::string mirror_kubeconfig(int port, const std::string& ca_pem, const std::string& token) {
  return api::write_kubeconfig({.server = fmt::format("https://127.0.0.1:{}", port), .ca_pem = ca_pem, .token = token});
}

template <class T>
awaitable<void> keep_result(awaitable<T> task, std::optional<T>* result) {
  *result = co_await std::move(task);
}

}  // namespace

http::Peer mirror_peer() {
  http::Peer peer;
  peer.common_name = "kubeloop";
  peer.organizations.assign(1, "system:masters");
  return peer;
}

apiserver::HubOptions mirror_hub_options(MirrorServer::Use use) {
  apiserver::HubOptions options;
  options.tracks_managers = use == MirrorServer::Use::kJobs;
  options.store_name = "memory";
  if (use == MirrorServer::Use::kHistories) {
    options.disabled_admission_plugins = {"ServiceAccount", "TaintNodesByCondition", "DefaultTolerationSeconds",
                                          "StorageObjectInUseProtection"};
  }
  return options;
}

struct MirrorServer::State {
  State(KubernetesRelease release, Use use)
      : env(context.get_executor(), clock, Rng(1), Log(), no_faults, release),
        hub(env.child("hub"), store, mirror_hub_options(use)),
        drops_events(use == Use::kHistories) {}

  template <class T>
  Result<T> finish(awaitable<Result<T>> task) {
    std::optional<Result<T>> result;
    const std::size_t failures = tasks.failures();
    tasks.spawn("call", keep_result(std::move(task), &result));
    while (!result && tasks.failures() == failures) context.run_one();
    return std::move(result).value_or(failure(500, "InternalError", "the scheduler's API server has failed"));
  }

  awaitable<void> follow_store() {
    constexpr std::size_t kBatch = 1000;
    for (;;) {
      auto changes = co_await store.changes_after(seen, kBatch);
      if (!changes) co_return;
      for (auto& change : *changes) {
        seen = change.revision;
        if (change.kind == apiserver::Change::Kind::kPut) {
          objects[change.key] = change;
        } else {
          objects.erase(change.key);
        }
        unread.push_back(std::move(change));
      }
    }
  }

  void catch_up() {
    while (seen < store.current() && tasks.live() > 0) context.run_one();
  }

  awaitable<http::Response> handle(http::Request request) {
    if (request.headers.get("Authorization") != "Bearer " + token)
      co_return http::Response(401, "text/plain", "Unauthorized");
    request.headers.erase("Authorization");
    request.peer.common_name = "system:kube-scheduler";
    request.peer.organizations.assign(1, "system:masters");
    was_asked_for_pods = was_asked_for_pods || request.target.substr(0, request.target.find('?')).ends_with("/pods");
    const std::string path = request.target.substr(0, request.target.find('?'));
    const http::Url url = http::parse_url(request.target);
    const std::string absent = absent_resource_at(url, *api::Schema::of(env.release));
    if (!absent.empty() && request.method == "GET") {
      if (absent_resources.size() < kMaxNamedAbsentResources) absent_resources.insert(absent);
      co_return serve_absent_resource(url);
    }
    if (listener) listener(request, path, store.current());
    if ((clock.date || drops_events) && request.method == "POST" && path.ends_with("/events"))
      co_return http::Response(201, std::string(request.headers.get("Content-Type")), std::move(request.body));
    if (clock.date) request.body = with_simulated_transition_times(std::move(request.body), *clock.date);
    const bool is_held = std::ranges::any_of(held_paths, [&path](const auto& part) { return path.contains(part); });
    if (is_held && request.method != "GET") {
      const auto release = std::make_shared<Signal>();
      held.push_back({path, request.body, release});
      co_await release->wait();
    }
    co_return co_await hub.handle(std::move(request));
  }

  Result<void> listen() {
    constexpr std::size_t kTokenWords = 4;
    for (std::size_t i = 0; i < kTokenWords; ++i) token += fmt::format("{:016x}", random_seed());
    const crypto::Validity validity(clock.wall() - std::chrono::hours(1));
    const auto ca = crypto::make_ca("kubeloop", validity);
    if (!ca) return failure(ca.error());
    const auto own = crypto::make_server_certificate(*ca, "kube-apiserver", {"localhost"}, {"127.0.0.1"}, validity);
    if (!own) return failure(own.error());
    http::ServerOptions options;
    options.limits.gathers_chunks = false;  // a server that has nothing to do must have sent all
    options.tls = http::ServerTls{own->certificate_pem, own->key_pem};
    const auto handler = [this](http::Request request) { return handle(std::move(request)); };
    auto listening = http::HttpServer::listen(context, env.child("http"), handler, std::move(options));
    if (!listening) return failure(listening.error());
    server = std::move(*listening);
    kubeconfig = mirror_kubeconfig(server->port(), ca->certificate_pem, token);
    return {};
  }

  // The program may write the same key at the same time.
  Result<void> write(const std::string& key, const apiserver::Change* wanted) {
    constexpr int kMaxTries = 100;
    for (int tries = 1;; ++tries) {
      const auto present = objects.find(key);
      if (present == objects.end() && wanted == nullptr) return {};
      const apiserver::Change& source = wanted != nullptr ? *wanted : present->second;
      const auto kind = wanted != nullptr ? apiserver::Change::Kind::kPut : apiserver::Change::Kind::kDelete;
      apiserver::Write one{key, kind, present == objects.end() ? 0 : present->second.revision, source.header};
      one.object = std::make_shared<api::Object>(source.object->stored(), 0);
      const auto written = finish(store.commit(std::move(one)));
      catch_up();
      if (written) {
        std::erase_if(unread, [&written](const auto& change) { return change.revision == *written; });
        return {};
      }
      if (tries == kMaxTries) return failure(written.error());
    }
  }

  awaitable<Result<bool>> stop() {
    co_await hub.stop();
    if (server) co_await server->stop();
    co_return true;
  }

  asio::io_context context{1};
  asio::executor_work_guard<asio::io_context::executor_type> work = asio::make_work_guard(context);
  MirrorClock clock{context};
  NoFaults no_faults;
  Env env;
  apiserver::MemoryStore store{env, {Duration::zero(), Duration::zero(), Duration::zero()}};
  apiserver::Hub hub;
  bool drops_events;
  RequestListener listener;
  http::DirectTransport own_transport{env.child("own"), std::bind_front(&apiserver::Hub::handle, &hub), mirror_peer(),
                                      Duration::zero()};
  client::ApiClient own_client{own_transport, {.actor = "kubeloop"}};
  std::unique_ptr<http::HttpServer> server;
  TaskGroup tasks{env};
  std::string token, kubeconfig;
  bool was_asked_for_pods = false;
  std::set<std::string> held_paths, absent_resources;
  std::vector<HeldWrite> held;
  apiserver::Revision seen = 0;
  std::map<std::string, apiserver::Change> objects;
  std::vector<apiserver::Change> unread;
};

MirrorServer::MirrorServer(std::unique_ptr<State> state) : state_(std::move(state)) {}

Result<std::unique_ptr<MirrorServer>> MirrorServer::open(KubernetesRelease release, Use use) {
  std::unique_ptr<MirrorServer> mirror(new MirrorServer(std::make_unique<State>(release, use)));
  State& state = *mirror->state_;
  state.tasks.spawn("store", state.follow_store());
  auto started = state.finish(state.hub.start());
  if (started) started = state.listen();
  if (!started) return failure(started.error());
  state.catch_up();
  state.unread.clear();
  return mirror;
}

MirrorServer::~MirrorServer() {
  state_->held_paths.clear();
  for (const auto& one : state_->held) one.release->notify();
  [[maybe_unused]] const auto stopped = state_->finish(state_->stop());
  state_->tasks.stop();
  while (state_->tasks.live() > 0) state_->context.run_one();
  state_->context.poll();
}

const std::string& MirrorServer::kubeconfig() const {
  return state_->kubeconfig;
}

bool MirrorServer::was_asked_for_pods() const {
  return state_->was_asked_for_pods;
}

const std::set<std::string>& MirrorServer::absent_resources() const {
  return state_->absent_resources;
}

bool MirrorServer::serve(Duration longest) {
  return state_->context.run_one_for(longest) + state_->context.poll() > 0;
}

const apiserver::Change* MirrorServer::find(const std::string& key) const {
  const auto found = state_->objects.find(key);
  return found == state_->objects.end() ? nullptr : &found->second;
}

Result<void> MirrorServer::put(const apiserver::Change& change) {
  return state_->write(change.key, &change);
}

Result<void> MirrorServer::erase(const std::string& key) {
  return state_->write(key, nullptr);
}

Result<void> MirrorServer::apply(const api::Resource& resource, const std::string& namespace_, const std::string& name,
                                 const std::string& manifest) {
  client::ApiClient& client = state_->own_client;
  auto response = state_->finish(client.create(resource, namespace_, manifest, {}));
  if (!response && response.error().code() == 409)
    response = state_->finish(client.patch(resource, namespace_, name, client::PatchType::kMerge, manifest, {}));
  state_->catch_up();
  return response ? Result<void>() : failure(response.error());
}

void MirrorServer::set_time(WallTime now) {
  state_->clock.date = now;
}

std::vector<apiserver::Change> MirrorServer::take_foreign_changes() {
  state_->catch_up();
  return std::exchange(state_->unread, {});
}

const Env& MirrorServer::env() const {
  return state_->env;
}

http::Transport& MirrorServer::admin() {
  return state_->own_transport;
}

void MirrorServer::listen_to_requests(RequestListener listener) {
  state_->listener = std::move(listener);
}

std::vector<HeldWrite>& MirrorServer::held_writes() {
  return state_->held;
}

void MirrorServer::hold_writes(std::set<std::string> parts) {
  state_->held_paths.merge(parts);
}

}  // namespace kubeloop::simulator
