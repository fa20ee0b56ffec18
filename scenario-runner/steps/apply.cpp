// An object that is new to the scenario is created at once, which saves a request. A refusal does not say whether it
// exists: a quota, or the node port of a Service, is checked before the name.
#include "scenario-runner/steps/apply.hpp"

#include <fmt/format.h>

#include "clusters/spec/later_releases.hpp"
#include "clusters/spec/object_reference.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/client_apply.hpp"
#include "libs/api/schema/schema.hpp"
#include "scenario-runner/language/served_kinds.hpp"
#include "scenario-runner/steps/step_actions.hpp"

namespace kubeloop::simulator {
namespace {

nlohmann::json three_way_patch(const std::string& live_text, const nlohmann::json& wanted, const api::Resource& kind,
                               nlohmann::json last) {
  const auto live = nlohmann::json::parse(live_text, nullptr, false);
  const auto& annotations = api::member_of(api::member_of(live, "metadata"), "annotations");
  if (last.is_null()) last = nlohmann::json::parse(api::text_at(annotations, api::kLastApplied), nullptr, false);
  const auto* known = api::Schema::newest().find_kind(kind.group, kind.version, kind.kind);
  return api::client_apply_patch(last, wanted, live, known ? known->type : nullptr);
}

// The server says only that it does not know the path.
Status with_needed_release(Status refusal, const nlohmann::json& object) {
  if (refusal.code() != 404 || refusal.kind() == "namespaces") return refusal;
  const std::string& kind = api::text_at(object, "kind");
  const auto release = first_release_with_kind(api::text_at(object, "apiVersion"), kind);
  if (!release || *release == kReleases[0]) return refusal;
  refusal.message() = fmt::format("a {} needs Kubernetes {}; {}", kind, release->text(), how_to_choose(*release));
  return refusal;
}

std::string server_side_query(const ApplyOptions& options) {
  return fmt::format("?fieldManager={}&force={}{}", options.manager, options.forces_conflicts,
                     options.is_strict ? "&fieldValidation=Strict" : "");
}

}  // namespace

bool is_too_large_to_annotate(const nlohmann::json& manifest) {
  constexpr std::size_t kAnnotationBytes = 256 * 1024, kAddedByKubectl = 128;  // the key, and perhaps a namespace
  const auto& others = api::member_of(api::member_of(manifest, "metadata"), "annotations");
  return api::json_text(manifest).size() + api::json_text(others).size() + kAddedByKubectl > kAnnotationBytes;
}

awaitable<Result<void>> Applier::apply(const nlohmann::json& object) {
  return write(object, {.is_strict = mode_ == ApplyMode::kKubectl}, false);
}

awaitable<Result<void>> Applier::deploy(const nlohmann::json& object, const ApplyOptions& options) {
  return write(object, options, true);
}

awaitable<Result<void>> Applier::write(const nlohmann::json& object, ApplyOptions options, bool may_be_large) {
  const std::string query = options.is_strict ? "?fieldValidation=Strict" : "";
  const auto custom = co_await await_kind_of(env_, client_, object);
  const auto target = custom ? target_of(object, *custom) : failure(custom.error());
  if (!target) co_return failure(target.error());
  const api::Resource& resource = target->resource;
  const std::string& in = target->namespace_;
  const std::string& name = api::text_at(object["metadata"], "name");
  auto wanted = co_await with_owner_uids(env_, client_, object);
  if (!wanted) co_return failure(wanted.error());
  const bool removes_fields = mode_ != ApplyMode::kMerge;
  if (removes_fields && resource.is_namespaced) (*wanted)["metadata"]["namespace"] = in;
  // Also where the real tool writes no such annotation: the diagnosis compares the next version with it.
  const bool annotates = mode_ == ApplyMode::kKubectl && !(may_be_large && is_too_large_to_annotate(*wanted));
  if (annotates) api::note_as_applied(*wanted);
  const client::Cause cause;
  const std::string key = fmt::format("{}/{}/{}", resource.plural, in, name);
  const auto entry = applied_.try_emplace(key);
  const bool is_new = name.empty() || entry.second;
  nlohmann::json& last = entry.first->second;  // a manifest that is refused does not replace it
  const nlohmann::json remembered = removes_fields && !annotates ? *wanted : nlohmann::json();
  if (options.request == ApplyRequest::kServerSide && !name.empty() && !written_by_client_.contains(key)) {
    const std::string path = resource.path(in, name) + server_side_query(options);
    const auto applied =
        co_await client_.raw("PATCH", path, "application/apply-patch+yaml", api::json_text(*wanted), cause);
    if (!applied) co_return failure(with_needed_release(applied.error(), object));
    last = remembered;
    co_return Result<void>();
  }
  const bool only_creates = options.request == ApplyRequest::kCreate;
  Result<std::string> live = failure(404, "NotFound", "");
  if (!is_new && !only_creates) live = co_await client_.get(resource, in, name, cause);
  if (!live && live.error().code() == 404) {
    const auto created =
        co_await client_.raw("POST", resource.path(in, "") + query, "application/json", api::json_text(*wanted), cause);
    if (created) {
      written_by_client_.insert(key);
      last = remembered;
      co_return Result<void>();
    }
    if (!name.empty() && !only_creates) live = co_await client_.get(resource, in, name, cause);
    if (!live) co_return failure(with_needed_release(created.error(), object));
  }
  if (!live) co_return failure(live.error());
  const char* method = "PATCH";
  const char* type = *custom ? "application/merge-patch+json" : "application/strategic-merge-patch+json";
  if (options.request == ApplyRequest::kReplace) {
    method = "PUT";
    type = "application/json";
    (*wanted)["metadata"]["resourceVersion"] = nlohmann::json::parse(*live)["metadata"]["resourceVersion"];
  } else if (removes_fields) {
    *wanted = three_way_patch(*live, *wanted, resource, last);
  }
  const auto updated = co_await client_.raw(method, resource.path(in, name) + query, type, wanted->dump(), cause);
  if (!updated) co_return failure(updated.error());
  last = remembered;
  co_return Result<void>();
}

}  // namespace kubeloop::simulator
