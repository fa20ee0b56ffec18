// Handles PUT, and implements the read-change-write loop of all updates, which starts again when another write came
// first. Also implements writes to a second object within one request (RequestPart).
#include "apiserver/registry/update.hpp"

#include <fmt/core.h>

#include <algorithm>

#include "apiserver/admission/chain.hpp"
#include "apiserver/admission/conversion.hpp"
#include "apiserver/authorization/authorizer.hpp"
#include "apiserver/hub/output.hpp"
#include "apiserver/kinds/metadata.hpp"
#include "apiserver/kinds/strategies/validation.hpp"
#include "apiserver/registry/body.hpp"
#include "apiserver/registry/charge_quota.hpp"
#include "apiserver/registry/commit.hpp"
#include "apiserver/registry/managers.hpp"
#include "apiserver/registry/shared_commit.hpp"
#include "apiserver/registry/verbs.hpp"
#include "apiserver/registry/version_converter.hpp"
#include "apiserver/request/responses.hpp"
#include "libs/api/apply/managed_fields.hpp"
#include "libs/base/planted.hpp"
#include "libs/base/text.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

Status other_uid(const UpdateCall& call, const std::string& wanted, const std::string& found) {
  auto detail = fmt::format(
      "StorageError: invalid object, Code: 4, Key: {}, ResourceVersion: 0, AdditionalErrorMsg: Precondition failed: "
      "UID in precondition: {}, UID in object meta: {}",
      call.endpoint.key(call.namespace_, call.name), wanted, found);
  return api::conflict(call.endpoint.kind->group_resource(), call.name, detail);
}

// The uid in the wanted object is a precondition on the current one. The uid in a patch is a change instead, which
// validation refuses.
Result<void> check_uid_precondition(const UpdateCall& call, const StoredObject& current, const Json& wanted) {
  const auto& uid = text_at(member(wanted, "metadata"), "uid");
  if (call.is_patch || call.is_apply || uid.empty() || uid == current.header->uid) return {};
  return failure(other_uid(call, uid, current.header->uid));
}

// So is its resourceVersion.
Result<void> check_update_preconditions(const UpdateCall& call, const StoredObject& current, const Json& wanted) {
  const auto& endpoint = call.endpoint;
  const auto& metadata = member(wanted, "metadata");
  const auto& resource = endpoint.kind->group_resource();
  const auto& revision = text_at(metadata, "resourceVersion");
  if (revision.empty() || revision == "0") {
    if (!endpoint.strategy->needs_revision) return {};
    std::vector<StatusCause> causes;
    causes.push_back(api::field::invalid("metadata.resourceVersion", 0, "must be specified for an update"));
    return failure(api::invalid(resource, call.name, std::move(causes)));
  }
  if (!std::ranges::all_of(revision, is_digit)) {
    return failure(api::plain_error("strconv.ParseUint: parsing " + api::go_quoted(revision) + ": invalid syntax"));
  }
  if (revision == std::to_string(current.revision) || is_planted("update-ignores-revision")) return {};
  return failure(api::object_modified(resource, call.name));
}

}  // namespace

Result<void> check_matches_url(const UpdateCall& call, Json& wanted) {
  const auto& metadata = member(wanted, "metadata");
  const auto& name = text_at(metadata, "name");
  if (name.empty()) {
    return failure(api::bad_request(
        fmt::format("the name of the object ({} based on URL) was undeterminable: name must be provided", call.name)));
  }
  if (name != call.name) {
    return failure(api::bad_request(
        fmt::format("the name of the object ({}) does not match the name on the URL ({})", name, call.name)));
  }
  if (!call.endpoint.kind->is_namespaced) {
    wanted["metadata"].erase("namespace");
    return {};
  }
  const auto& given = text_at(metadata, "namespace");
  if (!given.empty() && given != call.namespace_) {
    return failure(
        api::bad_request("the namespace of the provided object does not match the namespace sent on the request"));
  }
  if (given.empty()) wanted["metadata"]["namespace"] = call.namespace_;
  return {};
}

namespace {

AdmissionAttributes attributes_of_update(RequestContext& ctx, const UpdateCall& call, Json& object, const Json& old) {
  auto attributes = attributes_of(ctx, call.endpoint, Operation::kUpdate);
  attributes.subresource = call.subresource;
  attributes.namespace_ = call.endpoint.kind->is_namespaced ? call.namespace_ : "";
  attributes.name = call.name;
  attributes.object = &object;
  attributes.old_object = &old;
  attributes.is_internal |= call.is_part;
  if (call.scale) attributes.scale = &*call.scale;
  return attributes;
}

// Restores the parts that a write to this subresource cannot change, and fills in what the strategy adds.
Result<void> prepare_update(const UpdateCall& call, Json& object, const Json& old, AddressReservation& addresses) {
  const auto& strategy = *call.endpoint.strategy;
  keep_system_fields(object, old);
  const bool is_main = !is_status_write(call.subresource) && call.subresource != "finalize";
  if (strategy.allocate && is_main) {
    if (auto ok = strategy.allocate(object, &old, addresses); !ok) return ok;
  }
  // A strategy may restore all metadata.
  Json managers = std::exchange(object["metadata"]["managedFields"], Json());
  prepare_change(*call.endpoint.stored, strategy, call.subresource, object, old);
  object["metadata"].erase("managedFields");
  if (!managers.is_null()) object["metadata"]["managedFields"] = std::move(managers);
  if (is_main) bump_generation(object, old, strategy);
  return {};
}

// Adds each warning once.
void add_update_warnings(RequestContext& ctx, std::vector<std::string> warnings) {
  for (auto& warning : warnings) {
    bool is_new = std::ranges::find(ctx.warnings, warning) == ctx.warnings.end();
    if (is_new) ctx.warnings.push_back(std::move(warning));
  }
}

Result<void> prepare_and_validate_update(const RequestPtr& ctx, const UpdateCall& call, Json& object, const Json& old,
                                         AddressReservation& addresses) {
  if (auto ok = prepare_update(call, object, old, addresses); !ok) return ok;
  const auto& endpoint = call.endpoint;
  auto findings =
      validate_write({*endpoint.kind, *endpoint.stored, *endpoint.strategy, object, &old, call.subresource});
  if (findings.errors.empty() || endpoint.kind->custom) add_update_warnings(*ctx, std::move(findings.warnings));
  if (!findings.errors.empty()) return failure(invalid_object(*endpoint.stored, object, std::move(findings.errors)));
  return {};
}

// The object that an update creates.
Result<Json> make_created(const UpdateCall& call) {
  auto wanted = call.make_wanted(nullptr);
  if (!wanted) return wanted;
  // The update of an object that has just been deleted must not bring it back.
  if (const auto& uid = text_at(member(*wanted, "metadata"), "uid"); !uid.empty()) {
    if (!call.is_apply) return failure(other_uid(call, uid, ""));
    return failure(api::conflict(
        call.endpoint.kind->group_resource(), call.name,
        fmt::format("uid mismatch: the provided object specified uid {}, and no existing object was found", uid)));
  }
  if (auto ok = check_matches_url(call, *wanted); !ok) return failure(ok.error());
  (*wanted)["metadata"].erase("resourceVersion");
  wipe_system_fields(*wanted);
  return wanted;
}

// Whether this update of an object that is being deleted leaves no finalizers. The object is then removed.
bool completes_deletion(const Json& object) {
  const auto& metadata = member(object, "metadata");
  if (text_at(metadata, "deletionTimestamp").empty()) return false;
  const auto& grace = member(metadata, "deletionGracePeriodSeconds");
  if (grace.is_number_integer() && grace != 0) return false;
  if (!member(metadata, "finalizers").empty()) return false;
  // A namespace has its own finalizers in its spec.
  const bool is_namespace = text_at(object, "kind") == "Namespace" && text_at(object, "apiVersion") == "v1";
  return !is_namespace || member(member(object, "spec"), "finalizers").empty();
}

// What decides whether an update is computed aside: the size of the request, or of the object.
std::size_t update_size(const RequestContext& ctx, const StoredObject& current) {
  return std::max(ctx.request.body.size(), current.object->weight());
}

// The first half of an attempt: makes, admits and validates the new object.
awaitable<Result<Json>> prepare_attempt(HubPtr hub, RequestPtr ctx, std::shared_ptr<const UpdateCall> call,
                                        StoredObjectPtr current, std::shared_ptr<const Json> current_document,
                                        AddressReservation* addresses) {
  const Json& old = *current_document;
  const std::size_t size = update_size(*ctx, *current);
  StageTimer making(hub->flow, *ctx, call->stage);
  auto make = [&] { return call->make_wanted(&old); };
  auto made = co_await run_converting(hub, call->converter.get(), size, make);
  making.finish();
  FreedAside holder(hub->options.worker, size, std::move(made));
  auto& wanted = holder.value;
  if (!wanted) co_return std::move(wanted);
  if (auto ok = check_matches_url(*call, *wanted); !ok) co_return std::unexpected(ok.error());
  if (auto ok = check_uid_precondition(*call, *current, *wanted); !ok) co_return std::unexpected(ok.error());
  auto attributes = attributes_of_update(*ctx, *call, *wanted, old);
  if (!call->is_apply && !call->scale) {
    VersionConverter converter(call->endpoint);
    auto record = [&, now = hub->env.clock.wall()] {
      record_managers(*ctx, call->endpoint, now, true, *wanted, &old, &converter);
      return true;
    };
    co_await run_converting(hub, &converter, size, record);
  }
  auto admitted = co_await run_mutating_admission(hub, ctx, &attributes);
  if (!admitted) co_return std::unexpected(admitted.error());
  drop_repeated_owners(*wanted, OwnersFrom::kAdmission, ctx->warnings);
  if (auto ok = check_update_preconditions(*call, *current, *wanted); !ok) co_return std::unexpected(ok.error());
  StageTimer validation(hub->flow, *ctx, "validation");
  const auto& strategy = *call->endpoint.strategy;
  const WallTime now = hub->env.clock.wall();
  auto validate = [&] {
    if (strategy.note_writer) strategy.note_writer(*wanted, &old, ctx->user, now);
    return prepare_and_validate_update(ctx, *call, *wanted, old, *addresses);
  };
  // Addresses are shared by all requests. Only services have them, and these are small.
  const bool has_addresses = static_cast<bool>(strategy.allocate);
  WorkerThread* worker = has_addresses ? nullptr : hub->options.worker;
  auto valid = co_await run_aside(worker, validation_work(call->endpoint, size), validate);
  validation.finish();
  if (!valid) co_return std::unexpected(valid.error());
  const auto note_time = call->endpoint.strategy->note_time;
  if (note_time) note_time(*wanted, old, hub->env.clock.wall());
  (*wanted)["metadata"]["resourceVersion"] = old["metadata"]["resourceVersion"];
  admitted = co_await run_validating_admission(hub, ctx, &attributes);
  if (!admitted) co_return std::unexpected(admitted.error());
  if (auto charge = find_quota_charge(hub->objects, attributes, hub->env.clock.wall())) {
    auto charged = co_await charge_quotas(hub, ctx, charge);
    if (!charged) co_return std::unexpected(charged.error());
  }
  co_return std::move(wanted);
}

// The second half of an attempt: writes the object. Returns nothing when another write came first.
awaitable<std::optional<Result<StoredObjectPtr>>> commit_attempt(HubPtr hub, RequestPtr ctx,
                                                                 std::shared_ptr<const UpdateCall> call,
                                                                 StoredObjectPtr current,
                                                                 std::shared_ptr<const Json> current_document,
                                                                 Json object) {
  const Json& old = *current_document;
  bool is_removal = completes_deletion(object);
  const std::size_t size = update_size(*ctx, *current);
  if (call->endpoint.kind->custom) {
    auto converted = co_await convert_to_stored(hub, call->endpoint.kind, &object, size);
    if (!converted) co_return std::unexpected(converted.error());
  }
  const bool is_stale = hub->store.is_stale(current->revision);
  auto make_write = [&]() -> std::optional<Write> {
    const bool is_same = object == old || api::is_same_but_times(old, object);
    if (!is_removal && !is_stale && is_same) return std::nullopt;
    return make_put(*hub, call->endpoint, current->key, current, std::move(object), size);
  };
  auto changed = co_await run_aside(hub->options.worker, size, make_write);
  if (!changed) co_return current;
  Write& put = *changed;
  if (ctx->is_dry_run()) co_return dry_run_result(put, current);
  Write write = is_removal ? make_delete(*current) : put;
  auto committed = co_await commit_write(hub, ctx, std::move(write));
  if (!committed && is_conflict(committed.error())) co_return std::nullopt;
  if (!committed || !is_removal) co_return committed;
  // The store keeps the state before this update; the answer shows the one after it.
  auto result = std::make_shared<StoredObject>(**committed);
  put.object->set_revision(result->revision);
  result->header = put.header;
  result->object = put.object;
  co_return result;
}

}  // namespace

awaitable<Result<Updated>> run_update(HubPtr hub, RequestPtr ctx, std::shared_ptr<const UpdateCall> call) {
  const auto& endpoint = call->endpoint;
  auto key = endpoint.key(call->namespace_, call->name);
  const auto earlier_warnings = ctx->warnings.size();
  for (int attempt = 0; attempt < kMaxUpdateAttempts; ++attempt) {
    ctx->warnings.resize(earlier_warnings);
    auto current = hub->objects.get(key);
    if (!current) {
      if (!call->may_create || !(endpoint.strategy->creates_on_update || call->is_apply)) {
        co_return failure(api::not_found(endpoint.kind->group_resource(), call->name));
      }
      auto allowed = co_await require_create(*hub->serving.authorizer, *ctx);
      if (!allowed) co_return std::unexpected(allowed.error());
      auto wanted = make_created(*call);
      if (!wanted) co_return std::unexpected(wanted.error());
      auto created = co_await create_decoded(hub, ctx, endpoint, std::move(*wanted));
      if (!created && is_outdated(created.error())) continue;
      if (!created) co_return std::unexpected(created.error());
      co_return Updated(*created, true);
    }
    auto document = co_await document_of(hub, current);
    auto served = document;
    if (!is_served_as_stored(*endpoint.kind, *current->header)) {
      auto converted = co_await as_served(hub, endpoint.kind, current);
      if (!converted) co_return std::unexpected(converted.error());
      served = co_await document_of(hub, *converted);
    }
    AddressReservation addresses(hub->addresses, ctx->is_dry_run(), hub->env.clock.now());
    auto planned = co_await prepare_attempt(hub, ctx, call, current, served, &addresses);
    if (!planned) co_return std::unexpected(planned.error());
    addresses.begin_write();
    auto done = co_await commit_attempt(hub, ctx, call, current, document, std::move(*planned));
    addresses.end_write();
    if (done) {
      if (endpoint.kind->custom) *done = co_await as_served(hub, endpoint.kind, std::move(*done));
      if (!*done) co_return std::unexpected(done->error());
      co_return Updated(**done, false);
    }
    co_await wait_for_competing_write(hub);
  }
  co_return failure(api::object_modified(endpoint.kind->group_resource(), call->name));
}

awaitable<http::Response> update(HubPtr hub, RequestPtr ctx, Endpoint endpoint) {
  auto output = negotiate_output(*ctx, false);
  if (!output) co_return status_response(*ctx, output.error());
  if (auto ok = check_write_options(*ctx, "UpdateOptions"); !ok) co_return status_response(*ctx, ok.error());
  auto decode = [&]() -> Result<Json> {
    auto body = decode_body(*ctx, *ctx->schema, *endpoint.kind);
    if (!body) return body;
    const bool lacks_managers = !endpoint.kind->custom && !member(*body, "metadata").contains("managedFields");
    if (lacks_managers && ctx->request.body.contains("\"managedFields\"")) {
      keep_managers_reset(api::parse_json(ctx->request.body).value_or(Json()), *body);
    }
    endpoint.to_stored(*body);
    if (endpoint.strategy->set_defaults) endpoint.strategy->set_defaults(*body);
    drop_repeated_owners(*body, OwnersFrom::kRequest, ctx->warnings);
    return body;
  };
  StageTimer decoding(hub->flow, *ctx, "decoding");
  auto body = co_await run_aside(hub->options.worker, ctx->request.body.size(), decode);
  decoding.finish();
  if (!body) co_return status_response(*ctx, body.error());
  auto call = std::make_shared<UpdateCall>();
  call->endpoint = endpoint;
  call->namespace_ = ctx->info.namespace_;
  call->name = ctx->info.name;
  call->subresource = ctx->info.subresource;
  call->may_create = call->subresource.empty();
  // Checked before the lookup: a body with another name is a 400 even when the object does not exist.
  if (auto ok = check_matches_url(*call, *body); !ok) co_return status_response(*ctx, ok.error());
  // Only the first attempt, usually the last, gets the object that is decoded already.
  call->make_wanted = [&decode, &ctx, first = std::optional(std::move(*body))](const Json*) mutable -> Result<Json> {
    if (first) return *std::exchange(first, std::nullopt);
    const auto known_warnings = ctx->warnings.size();
    auto again = decode();
    ctx->warnings.resize(known_warnings);
    return again;
  };
  auto updated = co_await run_update(hub, ctx, call);
  if (!updated) co_return status_response(*ctx, updated.error());
  int code = updated->is_created ? 201 : 200;
  co_return object_response(*ctx, endpoint, *output, code, updated->object->object, hub->env.clock.wall());
}

RequestPart::RequestPart(RequestPtr whole, const char* verb, const Endpoint& endpoint, std::string name,
                         const char* subresource)
    : whole_(std::move(whole)),
      part_(std::make_shared<RequestContext>(*whole_)),
      costs_before_(part_->configured_costs) {
  part_->in_flight = nullptr;
  part_->info.verb = verb;
  part_->info.group = endpoint.kind->group;
  part_->info.resource = endpoint.kind->plural;
  part_->info.name = std::move(name);
  part_->info.subresource = subresource;
}

void RequestPart::finish() {
  whole_->configured_costs += part_->configured_costs - costs_before_;
}

awaitable<Result<Updated>> update_status_as_part(HubPtr hub, RequestPtr whole, std::shared_ptr<UpdateCall> call) {
  call->subresource = "status";
  call->is_part = true;
  RequestPart part(whole, "update", call->endpoint, call->name, "status");
  auto updated = co_await run_update(hub, part.request(), call);
  part.finish();
  co_return updated;
}

}  // namespace kubeloop::apiserver
