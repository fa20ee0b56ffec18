// Implements commit_write(), which gives a write to the store and waits until the object map has the change, and the
// helpers that make writes and handle conflicts.
#include "apiserver/registry/commit.hpp"

#include "apiserver/admission/conversion.hpp"
#include "apiserver/hub/metrics.hpp"
#include "apiserver/registry/owed_heartbeats.hpp"
#include "apiserver/registry/shared_commit.hpp"
#include "apiserver/storage/object_header.hpp"
#include "libs/api/status.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
awaitable<Result<StoredObjectPtr>> commit_write(HubPtr hub, RequestPtr ctx, Write write, const Containers* containers) {
  if (hub->serving.is_stopping) co_return failure(api::service_unavailable("apiserver is shutting down", 1));
  if (ctx->may_commit && !ctx->may_commit(write)) co_return failure(api::plain_error("an injected fault"));
  StageTimer timer(hub->flow, *ctx, "storage");
  auto result = std::make_shared<StoredObject>();
  result->key = write.key;
  result->header = write.header;
  result->object = write.object;
  result->expires_at_ms = write.expires_at_ms;
  write.is_heartbeat = write.is_heartbeat || is_heartbeat(*hub, *ctx);
  WriteInProgress in_progress(hub->flow, *ctx, write);
  const char* operation = write.expected == 0 ? "create" : "update";
  if (write.kind == Change::Kind::kDelete) operation = "delete";
  const Instant began = hub->env.clock.now();
  auto commit =
      hub->store.shared() ? commit_shared(hub, std::move(write), containers) : hub->store.commit(std::move(write));
  auto revision = co_await std::move(commit);
  const bool has_failed = !revision && !is_conflict(revision.error());
  hub->metrics->count_write(result->header->resource, operation, hub->env.clock.now() - began, has_failed);
  if (!revision) co_return std::unexpected(revision.error());
  result->revision = *revision;
  // The write is durable, and the map will contain it soon unless the hub is stopping. So a timeout here is not an
  // error.
  // On a shared store, the next request waits for the write anyway, so a watch that lags need not hold the answer back.
  const Duration longest = hub->store.shared() ? std::chrono::seconds(3) : std::chrono::seconds(30);
  if (hub->objects.revision() < *revision) co_await wait_until_applied(hub, *revision, longest);
  co_return result;
}

Write make_put(const HubState& hub, const Endpoint& endpoint, std::string key, const StoredObjectPtr& current,
               nlohmann::json object, std::size_t size) {
  Write write;
  write.key = std::move(key);
  write.expected = current ? current->revision : 0;
  write.header =
      endpoint.kind->custom ? header_of_stored(*endpoint.kind, object) : make_header(*endpoint.stored, object);
  if (current && *current->header == *write.header) write.header = current->header;  // one for all these revisions
  write.object = std::make_shared<api::Object>(std::move(object));
  // Hardly anybody reads an Event, and its document is freed fastest now, while the processor has it cached.
  if (size > kLongWork || endpoint.strategy->expires) write.object->forget();
  if (endpoint.strategy->expires) {
    auto at = hub.env.clock.wall() + hub.options.event_ttl;
    write.expires_at_ms = std::chrono::duration_cast<std::chrono::milliseconds>(at.time_since_epoch()).count();
  }
  return write;
}

Write make_delete(const StoredObject& current) {
  Write write;
  write.key = current.key;
  write.kind = Change::Kind::kDelete;
  write.expected = current.revision;
  write.header = current.header;
  write.object = std::make_shared<api::Object>(current.object->stored(), 0);
  return write;
}

awaitable<std::shared_ptr<const nlohmann::json>> document_of(HubPtr hub, StoredObjectPtr stored) {
  const auto& object = stored->object;
  if (object->weight() <= kLongWork) {
    if (!object->has_document()) hub->decoded.keep(object, stored->header->resource);
    co_return object->shared_document();
  }
  auto copy = std::make_shared<const api::Object>(object->stored(), object->revision());
  auto decode = [&] { return copy->shared_document(); };
  co_return co_await run_aside(hub->options.worker, object->weight(), decode);
}

awaitable<void> wait_for_competing_write(HubPtr hub) {
  auto before = hub->objects.revision();
  auto target = std::max(hub->store.current(), before);
  if (target > before) {
    constexpr Duration kLongest = std::chrono::milliseconds(100);
    co_await wait_until_applied(hub, target, kLongest);
  } else {
    co_await yield(hub->env);
  }
}

StoredObjectPtr dry_run_result(const Write& write, const StoredObjectPtr& current) {
  auto out = std::make_shared<StoredObject>();
  out->key = write.key;
  out->header = write.header;
  out->object = write.object;
  if (!current) return out;
  out->revision = current->revision;
  out->create_revision = current->create_revision;
  write.object->set_revision(current->revision);
  return out;
}

bool is_conflict(const Status& status) {
  return status.code() == 409;
}

}  // namespace kubeloop::apiserver
