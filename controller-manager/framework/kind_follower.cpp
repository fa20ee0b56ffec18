// Gathers changes of definitions, and reads discovery after them.
#include "controller-manager/framework/kind_follower.hpp"

namespace kubeloop::controller_manager {
namespace {

// Changes within this time cause one reading.
constexpr Duration kGatherChanges = std::chrono::milliseconds(200);
// Discovery follows a definition with a small delay, and no event tells when it has. So it is read once more, this long
// after the last change. A reading that has failed is repeated after the same time.
constexpr Duration kReadAgain = std::chrono::seconds(2);

ServedKind definitions_kind() {
  ServedKind kind;
  kind.group = kDefinitions.group;
  kind.version = kDefinitions.version;
  kind.plural = kDefinitions.plural;
  kind.kind = kDefinitions.kind;
  return kind;
}

}  // namespace

void KindFollower::watch_definitions() {
  if (definitions_) return;
  // As the controller manager itself: the roles of most controllers do not cover definitions.
  client::ClientIdentity manager;
  manager.actor = context_.client.identity().actor;
  ControllerContext as_manager = context_;
  as_manager.client = context_.client.as(std::move(manager));
  definitions_ = KindWatch::start(as_manager, "watch definitions", definitions_kind(),
                                  [this](const auto&, const auto&, std::uint64_t) { note_change(); });
  note_change();
}

void KindFollower::note_change() {
  if (changes_++ == 0) context_.tasks.spawn("follow definitions", follow());
  changed_.notify();
}

awaitable<bool> KindFollower::refresh(client::Cause cause) {
  const std::uint64_t number = ++reads_;
  const std::uint64_t changes = changes_;
  auto found = co_await discover(context_.client, cause);
  if (!found) {
    context_.env.log.warning("discovery failed: {}", found.error().message());
    co_return false;
  }
  if (number < last_read_) co_return true;  // a later reading was faster
  last_read_ = number;
  read_at_change_ = changes;
  kinds_ = std::move(*found);
  on_discovery_();
  co_return true;
}

awaitable<void> KindFollower::follow() {
  const Env& env = context_.env;
  for (;;) {
    co_await sleep_for(env, kGatherChanges);
    const std::uint64_t handled = changes_;
    co_await refresh(client::Cause());
    for (bool is_confirmed = false; !is_confirmed && changes_ == handled;) {
      const Instant due = env.clock.now() + kReadAgain;
      while (changes_ == handled && env.clock.now() < due) co_await changed_.wait_until(env, due);
      if (changes_ == handled) is_confirmed = co_await refresh(client::Cause());
    }
    while (changes_ == handled) co_await changed_.wait();
  }
}

}  // namespace kubeloop::controller_manager
