// Tests the step `drain` against a server that does not answer as the hub does.
#include <doctest/doctest.h>

#include "clusters/sim_loop.hpp"
#include "libs/base/task_group.hpp"
#include "scenario-runner/steps/step_actions.hpp"

namespace kubeloop::simulator {
namespace {

// A web server that is not an API server but answers on the hub's port.
class OtherServer final : public http::Transport {
 public:
  awaitable<Result<http::Response>> send(http::Request request) override {
    co_return http::Response(200, "text/html", request.method == "GET" ? "<html>welcome</html>" : "{}");
  }
};

awaitable<void> drain_other_server(const Env& env, std::string* message) {
  OtherServer server;
  client::ClientIdentity identity;
  client::ApiClient client(server, identity);
  DrainStep step;
  step.node = "node-1";
  auto drained = co_await drain_node(env, client, step);
  *message = drained ? "drained" : drained.error().message();
}

TEST_CASE("the step fails when the list of pods is not valid JSON") {
  SimLoop loop;
  NoFaults no_faults;
  Env env(loop.executor(), loop, Rng(1), Log(), no_faults);
  TaskGroup tasks(env);
  std::string message;
  tasks.spawn("drain", drain_other_server(env, &message));
  loop.run_until(Instant{} + 1min, [&] { return tasks.live() == 0; });
  CHECK(message == "the server's list of pods cannot be read");
}

}  // namespace
}  // namespace kubeloop::simulator
