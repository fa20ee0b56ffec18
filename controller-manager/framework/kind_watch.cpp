// Runs an informer in a task that can be cancelled alone.
#include "controller-manager/framework/kind_watch.hpp"

#include "libs/base/cancellable.hpp"

namespace kubeloop::controller_manager {
namespace {

client::ListOptions metadata_of(std::string field_selector) {
  client::ListOptions options;
  options.field_selector = std::move(field_selector);
  options.metadata_only = true;
  return options;
}

}  // namespace

KindWatch::KindWatch(const ControllerContext& context, ServedKind kind, std::string field_selector)
    : kind_(std::move(kind)),
      objects_(context.env, context.client, kind_.resource(), metadata_of(std::move(field_selector))),
      gate_(std::make_shared<CancelGate>()) {}

std::shared_ptr<KindWatch> KindWatch::start(const ControllerContext& context, const std::string& task, ServedKind kind,
                                            Objects::Handler handler, std::string field_selector) {
  auto watch = std::make_shared<KindWatch>(context, std::move(kind), std::move(field_selector));
  watch->objects_.add_handler(std::move(handler));
  context.tasks.spawn(task, run(watch, context.env.executor));
  return watch;
}

void KindWatch::stop() {
  gate_->cancel();
}

awaitable<bool> KindWatch::run_informer(std::shared_ptr<KindWatch> self) {
  co_await self->objects_.run();
  co_return true;
}

awaitable<void> KindWatch::run(std::shared_ptr<KindWatch> self, asio::any_io_executor executor) {
  co_await run_cancellable(executor, run_informer(self), self->gate_);
}

}  // namespace kubeloop::controller_manager
