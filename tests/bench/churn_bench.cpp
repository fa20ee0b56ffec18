// Benchmark: creates, updates and deletes objects on a real API server with its database on disk, for as long as asked,
// and prints how much memory and disk it takes. Both must level off. Fails only when a request fails.
#include <fmt/format.h>
#include <boost/asio/io_context.hpp>

#include <csignal>
#include <filesystem>
#include <fstream>
#include <string>
#include <vector>

#include "clusters/launcher/process.hpp"
#include "libs/base/real_clock.hpp"
#include "libs/base/task_group.hpp"
#include "libs/client/api_client.hpp"
#include "libs/http/http_transport.hpp"

namespace {

using namespace kubeloop;

constexpr int kWriters = 8;

struct Plan {
  long objects = 100'000;
  long seconds = 3600;
  long writes_per_second = 1000;
};

// A ConfigMap of some 2 KB.
std::string make_object(const std::string& name, Rng& rng) {
  return fmt::format(R"({{"apiVersion":"v1","kind":"ConfigMap","metadata":{{"name":"{}"}},"data":{{"text":"{}"}}}})",
                     name, rng.word(1500 + rng.below(1000), "abcdefghijklmnop"));
}

// What all writers share. Each writer owns the names whose number is its own modulo kWriters.
struct Churn {
  const Env& env;
  client::ApiClient client;
  Plan plan;
  long writes = 0, failures = 0, live = 0;
  bool is_over = false;
};

awaitable<void> write_objects(Churn* churn, int writer, Rng rng) {
  std::vector<bool> exists(static_cast<std::size_t>(churn->plan.objects * 5 / 4 / kWriters));
  const Duration pause = std::chrono::nanoseconds(1'000'000'000LL * kWriters / churn->plan.writes_per_second);
  for (Instant next = churn->env.clock.now(); !churn->is_over; next += pause) {
    if (next > churn->env.clock.now()) co_await sleep_until(churn->env, next);
    auto index = rng.below(exists.size());
    std::string name = fmt::format("object-{}", index * kWriters + static_cast<std::uint64_t>(writer));
    // While there are few objects, only create them.
    const bool is_delete = exists[index] && churn->live >= churn->plan.objects;
    std::string body = is_delete ? "" : make_object(name, rng);
    Result<std::string> done;
    if (!exists[index]) {
      done = co_await churn->client.create(api::kConfigMaps, "default", std::move(body), client::Cause());
    } else if (is_delete && rng.below(2) == 0) {
      done = co_await churn->client.remove(api::kConfigMaps, "default", name, "", client::Cause());
    } else {
      body = make_object(name, rng);
      done = co_await churn->client.update(api::kConfigMaps, "default", name, std::move(body), client::Cause());
    }
    ++churn->writes;
    if (!done) {
      if (++churn->failures <= 5) fmt::print(stderr, "{}: {}\n", name, done.error().message());
      continue;
    }
    const bool is_gone = exists[index] && done->find("\"Success\"") != std::string::npos;
    churn->live += exists[index] ? (is_gone ? -1 : 0) : 1;
    exists[index] = !is_gone;
  }
}

struct Usage {
  double memory_mb = 0, cpu_seconds = 0;
};

Usage usage_of(int pid) {
  Usage out;
  std::ifstream status(fmt::format("/proc/{}/status", pid));
  for (std::string word; status >> word;) {
    if (word == "VmRSS:" && status >> out.memory_mb) out.memory_mb /= 1024;
  }
  std::ifstream stat(fmt::format("/proc/{}/stat", pid));
  std::string field;
  for (int i = 1; i <= 15 && stat >> field; ++i) {
    if (i >= 14) out.cpu_seconds += std::stod(field) / 100;
  }
  return out;
}

double folder_mb(const std::string& path) {
  double bytes = 0;
  for (const auto& entry : std::filesystem::directory_iterator(path)) bytes += static_cast<double>(entry.file_size());
  return bytes / (1 << 20);
}

awaitable<void> report(Churn* churn, int pid, std::string data) {
  fmt::print("{:>8} {:>10} {:>9} {:>11} {:>9} {:>12}\n", "seconds", "writes", "objects", "memory MB", "disk MB",
             "us a write");
  const Instant began = churn->env.clock.now();
  const long step = std::max(churn->plan.seconds / 60, 1L);
  Usage before = usage_of(pid);
  long writes_before = 0;
  for (long at = step; at <= churn->plan.seconds; at += step) {
    Instant next = began + std::chrono::seconds(at);
    co_await sleep_until(churn->env, next);
    Usage now = usage_of(pid);
    auto writes = static_cast<double>(std::max(churn->writes - writes_before, 1L));
    fmt::print("{:>8} {:>10} {:>9} {:>11.0f} {:>9.0f} {:>12.0f}\n", at, churn->writes, churn->live, now.memory_mb,
               folder_mb(data), (now.cpu_seconds - before.cpu_seconds) * 1e6 / writes);
    std::fflush(stdout);
    before = now;
    writes_before = churn->writes;
  }
  churn->is_over = true;
}

}  // namespace

// usage: churn_bench [OBJECTS [SECONDS [WRITES_PER_SECOND]]]
int main(int argc, char** argv) {
  Plan plan;
  long* numbers[] = {&plan.objects, &plan.seconds, &plan.writes_per_second};
  for (int i = 1; i < argc && i <= 3; ++i) *numbers[i - 1] = std::max(std::atol(argv[i]), 1L);
  char path[] = "/tmp/kubeloop-churn-XXXXXX";
  const std::string data = mkdtemp(path);
  const int port = simulator::find_free_port();
  const auto folder = std::filesystem::read_symlink("/proc/self/exe").parent_path().string();
  simulator::DaemonStart start;
  start.argv = {folder + "/apiserver", "--insecure", "--store=sqlite", "--data-dir=" + data,
                fmt::format("--secure-port={}", port)};
  start.log_path = data + ".log";
  start.dies_with_parent = true;
  auto server = simulator::spawn_daemon(start);
  if (!server) return fmt::print(stderr, "{}\n", server.error().message()), 1;
  boost::asio::io_context context(1);
  RealClock clock(context);
  NoFaults faults;
  Env env(context.get_executor(), clock, Rng(1), Log(), faults);
  http::HttpTransportOptions options;
  options.port = static_cast<std::uint16_t>(port);
  auto transport = http::HttpTransport::make(context, env.child("http"), options);
  client::ClientIdentity identity;
  identity.actor = "churn-bench";
  Churn churn{env, client::ApiClient(**transport, identity), plan};
  TaskGroup tasks(env);
  auto run = [&]() -> awaitable<void> {
    for (int attempt = 0; attempt < 100; ++attempt) {
      auto found = co_await churn.client.get(api::kNamespaces, "", "default", client::Cause());
      if (found) break;
      co_await sleep_for(env, std::chrono::milliseconds(100));
    }
    for (int i = 0; i < kWriters; ++i)
      tasks.spawn("writer", write_objects(&churn, i, Rng(static_cast<std::uint64_t>(i))));
    co_await report(&churn, server->pid, data);
  };
  tasks.spawn("run", run());
  while (!churn.is_over) context.run_one();
  simulator::send_signal(*server, SIGTERM);
  while (simulator::is_alive(*server)) usleep(10'000);
  std::filesystem::remove_all(data);
  fmt::print("{} requests failed\n", churn.failures);
  return churn.failures == 0 ? 0 : 1;
}
