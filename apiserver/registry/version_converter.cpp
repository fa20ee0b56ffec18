// Implements version_converter.hpp. Source: the versionConverter of apimachinery's managedfields.
#include "apiserver/registry/version_converter.hpp"

#include "apiserver/admission/conversion.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/zero_values.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

const api::Schema& release_schema(const Endpoint& known) {
  return *api::Schema::of(known.kind->gates.release());
}

// Nothing unless `api_version` serves the same objects as `known`.
std::optional<Endpoint> endpoint_in_version(const Endpoint& known, std::string_view api_version) {
  const auto slash = api_version.find('/');
  const auto group = slash == std::string_view::npos ? "" : api_version.substr(0, slash);
  const auto version = slash == std::string_view::npos ? api_version : api_version.substr(slash + 1);
  const auto found = find_endpoint(release_schema(known), group, version, known.kind->plural);
  return found && found->stored->storage_prefix == known.stored->storage_prefix ? found : std::nullopt;
}

Result<api::VersionedObject> convert_built_in(const Endpoint& known, Json object, const std::string& api_version) {
  const auto from = endpoint_in_version(known, text_at(object, "apiVersion"));
  const auto to = endpoint_in_version(known, api_version);
  if (!from || !to) return api::VersionedObject();
  auto decoded =
      api::decode_document(release_schema(known), *from->kind, std::move(object), api::Wording::kStrategicMerge);
  if (!decoded) return failure(api::plain_error(decoded.error().message()));
  Json& converted = decoded->object;
  api::add_zero_values(*from->kind->type, converted);
  from->to_stored(converted);
  to->from_stored(converted);
  api::add_zero_values(*to->kind->type, converted);
  return api::VersionedObject{to->kind, std::move(converted)};
}

}  // namespace

Result<api::VersionedObject> VersionConverter::convert(Json object, const std::string& api_version) {
  if (!endpoint_.kind->custom) return convert_built_in(endpoint_, std::move(object), api_version);
  // Between two other versions, the way leads through that of the request.
  auto own = convert_custom(std::move(object), endpoint_.kind->api_version());
  if (!own) return own;
  return convert_custom(std::move(own->object), api_version);
}

Result<api::VersionedObject> VersionConverter::convert_custom(Json object, const std::string& api_version) {
  const ServedDefinition& definition = custom_kind(*endpoint_.kind).definition();
  const CustomKind* to = definition.find(api_version);
  if (!to) return failure(api::plain_error("request to convert CR to an invalid group/version: " + api_version));
  const bool is_empty = object.size() <= 2;  // it has only apiVersion and kind
  const bool needs_webhook = definition.outline().spec.conversion.strategy == "Webhook" && !is_empty &&
                             text_at(object, "apiVersion") != api_version;
  if (!to->is_compiled()) {
    wanted_ = Question(api_version, "");
  } else if (!needs_webhook) {
    object["apiVersion"] = api_version;
    return api::VersionedObject{&to->info(), std::move(object)};
  } else {
    Question question(api_version, api::json_text(object));
    const auto answer = fetched_.find(question);
    if (answer != fetched_.end() && !answer->second) return failure(answer->second.error());
    if (answer != fetched_.end()) return api::VersionedObject{&to->info(), *answer->second};
    wanted_ = std::move(question);
  }
  return failure(api::internal_error("the conversion has to wait"));
}

awaitable<void> VersionConverter::fetch(HubPtr hub) {
  Question question = *std::exchange(wanted_, std::nullopt);
  const CustomKind* to = custom_kind(*endpoint_.kind).definition().find(question.first);
  co_await compile_aside(hub, to);
  if (question.second.empty()) co_return;
  auto parse = [&] { return api::parse_document(question.second); };
  std::vector<Json> objects(1);
  objects.front() = co_await run_aside(hub->options.worker, question.second.size(), parse);
  const auto converted = co_await convert_custom_objects(hub, to, &objects);
  Result<Json> answer = std::move(objects.front());
  if (!converted) answer = failure(converted.error());
  fetched_.insert_or_assign(std::move(question), std::move(answer));
}

}  // namespace kubeloop::apiserver
