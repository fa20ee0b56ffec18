// Lets a scheduler in virtual time call a real extender. The call runs on an event loop of its own while virtual time
// stands still, so the run is as repeatable as the extender's answers. Declared in component_instance.hpp.
#include "clusters/cluster/component_instance.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/real_clock.hpp"
#include "scheduler/extenders/extender_client.hpp"

namespace kubeloop::simulator {
namespace {

class RealExtender final : public http::Transport {
 public:
  RealExtender(const Env& env, const scheduler::ExtenderSpec& extender) : env_(env), extender_(extender) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    if (auto ended = call_blocking(std::move(request))) co_return std::move(*ended);
    // The scheduler's own timer must expire too, in virtual time.
    co_await sleep_for(env_, 2 * extender_.timeout());
    co_return failure(504, "Timeout", "no answer");
  }

 private:
  using Ended = std::optional<Result<http::Response>>;  // no value after the timeout

  Ended call_blocking(http::Request request) {
    asio::io_context context(1);
    RealClock clock(context);
    const Env real(context.get_executor(), clock, env_.rng, env_.log, env_.faults);
    Ended ended;
    TaskGroup tasks(real);
    tasks.spawn("extender", call(real, std::move(request), ended));
    while (tasks.live() > 0) context.run_one();
    context.poll();  // closes the connection
    return ended;
  }

  awaitable<void> call(const Env& real, http::Request request, Ended& ended) {
    auto transport = scheduler::connect_extender(real, extender_);
    if (!transport) ended = failure(transport.error());
    if (transport) ended = co_await with_deadline(real, extender_.timeout(), (*transport)->send(std::move(request)));
  }

  const Env& env_;
  const scheduler::ExtenderSpec& extender_;
};

}  // namespace

std::unique_ptr<http::Transport> connect_real_extender(const Env& env, const scheduler::ExtenderSpec& extender) {
  return std::make_unique<RealExtender>(env, extender);
}

}  // namespace kubeloop::simulator
