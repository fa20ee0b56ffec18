// Runs a round. Each connection sends one shot after the other; another one asks all the time whether the server is
// ready. An answer that took long is asked for again, alone, to measure the CPU time that the server needs for it.
#include "tests/fuzz/round.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/base/task_group.hpp"

namespace kubeloop::fuzz {
namespace {

constexpr int kConnections = 12;
constexpr Duration kSuspicious = 200ms;
constexpr std::size_t kMostMemory = 1'000'000'000;  // bytes, resident

class Round {
 public:
  Round(const Env& env, const std::vector<RecordedRequest>& recorded, const RoundOptions& options)
      : env_(env), recorded_(recorded), options_(options), server_(options.server, options.setting), tasks_(env) {}

  awaitable<RoundResult> run();

 private:
  awaitable<void> prepare();
  awaitable<void> attack();
  awaitable<void> ask_whether_ready();
  awaitable<void> measure(Connection& connection, const Shot& shot, std::uint64_t number);
  void judge(const Outcome& outcome, const Shot& shot, std::uint64_t number);
  void report(std::string problem, const Shot& shot, std::uint64_t number);
  bool goes_on() const {
    return result_.problem.empty() && result_.shots < options_.shots && env_.clock.now() - began_ < options_.lasts;
  }

  const Env& env_;
  const std::vector<RecordedRequest>& recorded_;
  const RoundOptions& options_;
  ServerProcess server_;
  TaskGroup tasks_;
  RoundResult result_;
  Instant began_{};
  int busy_ = 0;           // connections that wait for an answer
  bool is_alone_ = false;  // one connection measures, and the others wait
};

// Whether the server says that it has failed. Like Kubernetes, it also answers some wrong requests with code 500: most
// of them without a reason, and those for services with these words.
bool is_failure(const Outcome& outcome) {
  if (outcome.code != 500) return false;
  auto has = [&outcome](const char* words) { return outcome.body.find(words) != std::string::npos; };
  return has("panic") || (has("InternalError") && !has("failed to allocate") && !has("failed to parse service IP"));
}

Shot plain_request(const std::string& method, const std::string& target, const std::string& body) {
  Shot shot;
  shot.bytes = fmt::format("{} {} HTTP/1.1\r\nHost: fuzz\r\nContent-Type: application/json\r\n", method, target);
  shot.bytes += fmt::format("Content-Length: {}\r\n\r\n{}", body.size(), body);
  return shot;
}

void Round::report(std::string problem, const Shot& shot, std::uint64_t number) {
  if (!result_.problem.empty()) return;
  result_.problem = std::move(problem);
  result_.shot = shot.bytes;
  result_.number = number;
}

// Creates what the recorded requests need.
awaitable<void> Round::prepare() {
  Connection connection(env_, server_);
  auto space = plain_request("POST", "/api/v1/namespaces", R"({"metadata":{"name":"fuzz"}})");
  co_await connection.send(space);
  auto account = plain_request("POST", "/api/v1/namespaces/fuzz/serviceaccounts", R"({"metadata":{"name":"default"}})");
  co_await connection.send(account);
}

void Round::judge(const Outcome& outcome, const Shot& shot, std::uint64_t number) {
  ++result_.answers[static_cast<std::size_t>(std::clamp(outcome.code / 100, 0, 5))];
  if (!outcome.problem.empty()) report(outcome.problem, shot, number);
  if (is_failure(outcome)) report("the server has failed: " + outcome.body.substr(0, 500), shot, number);
}

awaitable<void> Round::measure(Connection& connection, const Shot& shot, std::uint64_t number) {
  while (is_alone_) co_await sleep_for(env_, 1ms);
  is_alone_ = true;
  while (busy_ > 0) co_await sleep_for(env_, 1ms);
  // The lowest of three, because a busy machine makes everything slower, also in CPU time.
  Duration cpu = Duration::max();
  for (int times = 0; times < 3 && cpu > options_.cpu_limit; ++times) {
    auto before = server_.cpu_time();
    co_await connection.send(shot);
    cpu = std::min(cpu, server_.cpu_time() - before);
  }
  is_alone_ = false;
  result_.slowest = std::max(result_.slowest, cpu);
  if (cpu > options_.cpu_limit) report(fmt::format("an answer takes {} of CPU", format_go_duration(cpu)), shot, number);
}

awaitable<void> Round::attack() {
  Connection connection(env_, server_);
  while (goes_on()) {
    while (is_alone_) co_await sleep_for(env_, 1ms);
    auto number = options_.first + result_.shots++;
    auto shot = make_shot(recorded_, Rng(options_.seed * 1'000'000'007 + number));
    ++busy_;
    auto outcome = co_await connection.send(shot);
    --busy_;
    judge(outcome, shot, number);
    // A shot has deleted it. Every pod would wait for it and then be refused, before it is validated.
    if (outcome.code == 403 && outcome.body.contains("service account fuzz/default:")) co_await prepare();
    if (outcome.took > kSuspicious) co_await measure(connection, shot, number);
  }
}

awaitable<void> Round::ask_whether_ready() {
  Connection connection(env_, server_);
  auto question = plain_request("GET", "/readyz", "");
  while (goes_on()) {
    auto outcome = co_await connection.send(question);
    if (outcome.code != 200) report(fmt::format("/readyz: {} {}", outcome.code, outcome.problem), question, 0);
    auto memory = server_.memory_bytes();
    result_.most_memory = std::max(result_.most_memory, memory);
    if (memory > kMostMemory) report(fmt::format("the server uses {} MB", memory / 1'000'000), question, 0);
    co_await sleep_for(env_, 50ms);
  }
}

awaitable<RoundResult> Round::run() {
  result_.problem = co_await server_.start(env_);
  if (!result_.problem.empty()) co_return result_;
  co_await prepare();
  began_ = env_.clock.now();
  for (int i = 0; i < kConnections; ++i) tasks_.spawn("attack", attack());
  tasks_.spawn("ask whether ready", ask_whether_ready());
  co_await tasks_.join();
  if (!server_.is_alive()) result_.problem = "the server has died: " + server_.log();
  auto problem = co_await server_.stop(env_);
  if (result_.problem.empty()) result_.problem = problem;
  if (result_.problem.empty() && options_.setting == Setting::kSqlite) {
    result_.problem = co_await server_.start(env_);
    problem = co_await server_.stop(env_);
    if (result_.problem.empty()) result_.problem = problem;
  }
  co_return result_;
}

}  // namespace

awaitable<RoundResult> run_round(const Env& env, const std::vector<RecordedRequest>& recorded, RoundOptions options) {
  Round round(env, recorded, options);
  auto result = co_await round.run();
  co_return result;
}

}  // namespace kubeloop::fuzz
