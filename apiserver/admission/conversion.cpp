// Implements the conversions of custom objects. The strategy None changes only apiVersion.
#include "apiserver/admission/conversion.hpp"

#include <algorithm>
#include <cmath>

#include "apiserver/admission/webhooks/conversion_webhook.hpp"
#include "apiserver/kinds/custom/schema/structural.hpp"
#include "apiserver/storage/object_header.hpp"
#include "libs/api/status.hpp"
#include "libs/base/worker_thread.hpp"

namespace kubeloop::apiserver {
namespace {

// The key of the schema's fingerprint among the fields of a header. No selectable field has this name.
constexpr std::string_view kWrittenBy = ".";
constexpr std::size_t kConvertedAtOnce = 100;

// What run_aside() should be told about work on `bytes` that may have to compile `kind` first.
std::size_t with_compilation(const CustomKind& kind, std::size_t bytes) {
  return kind.is_compiled() ? bytes : kLongWork + 1;
}

// Go writes 1.0 as 1, and clients cannot decode "1.0" into an integer.
void make_whole_numbers_integers(Json& value) {
  if (value.is_structured()) {
    for (Json& part : value) make_whole_numbers_integers(part);
  } else if (value.is_number_float()) {
    const double number = value.get<double>();
    if (std::abs(number) < 0x1p63 && number == std::trunc(number)) value = static_cast<std::int64_t>(number);
  } else if (value.is_number_unsigned() && value > std::uint64_t{INT64_MAX}) {
    value = value.get<double>();
  }
}

std::shared_ptr<const Header> with_fingerprint(const CustomKind& kind, const Header& plain) {
  auto header = std::make_shared<Header>(plain);
  const auto& paths = kind.info().selectable_fields;
  const PackedPairs known = header->fields;
  std::vector<PackedPairs::Pair> fields{{kWrittenBy, kind.fingerprint()}};
  for (const auto& path : paths) fields.emplace_back(path, known.find(path).value_or(""));
  header->fields = PackedPairs(std::move(fields));
  return header;
}

std::shared_ptr<const Header> make_custom_header(const CustomKind& kind, const Json& object, bool is_stored) {
  auto header = make_header(kind.info(), object);
  return is_stored ? with_fingerprint(kind, *header) : header;
}

// etcd keeps no headers, so nobody knows by which schema another server has written an object. If reading it has
// changed nothing, this saves the next reader that work. The map's index of nodes is made from the first header.
void note_if_unchanged(HubState& hub, const CustomKind& kind, const StoredObject& stored, const StoredObject& served) {
  if (served.object->stored()->json != stored.object->stored()->json) return;
  if (served.header->fields.find("spec.nodeName") != stored.header->fields.find("spec.nodeName")) return;
  hub.objects.replace_header(stored, with_fingerprint(kind, *served.header));
}

// The object as the present schema of the version in which it was stored has it.
Json read_stored_object(const ServedDefinition& definition, const api::StoredTextPtr& text, Revision revision) {
  Json object = api::Object(text, revision).copy_document();
  if (const CustomKind* own = definition.find(text_at(object, "apiVersion"))) {
    std::ignore = own->structural().prune(object, nullptr);
    own->structural().apply_defaults(object);
    make_whole_numbers_integers(object);
  }
  return object;
}

awaitable<Result<void>> convert_and_prune(HubPtr hub, const CustomKind* to, std::vector<Json>* objects,
                                          std::size_t bytes) {
  auto converted = co_await convert_custom_objects(hub, to, objects);
  if (!converted) co_return converted;
  auto prune = [&] {
    for (Json& object : *objects) std::ignore = to->structural().prune(object, nullptr);
    return true;
  };
  co_await run_aside(hub->options.worker, with_compilation(*to, bytes), prune);
  co_return Result<void>();
}

// Converts the objects at these places, which are at most kConvertedAtOnce.
awaitable<Result<void>> convert_some_to_served(HubPtr hub, const CustomKind* kind,
                                               std::vector<StoredObjectPtr*> places) {
  std::vector<StoredObjectPtr> originals;
  const bool is_storage_version = kind == &kind->definition().storage();
  for (const auto* place : places) {
    if (hub->store.shared() && is_storage_version) originals.push_back(*place);
  }
  std::vector<api::StoredTextPtr> texts;
  std::size_t bytes = 0;
  for (const auto* place : places) bytes += texts.emplace_back((*place)->object->stored())->json.size();
  std::vector<Json> objects;
  auto read = [&] {
    for (std::size_t i = 0; i < texts.size(); ++i) {
      objects.push_back(read_stored_object(kind->definition(), texts[i], (*places[i])->object->revision()));
    }
    return true;
  };
  const bool are_compiled = std::ranges::all_of(kind->definition().versions(), &CustomKind::is_compiled);
  const std::size_t work = are_compiled ? bytes : kLongWork + 1;
  co_await run_aside(hub->options.worker, work, read);
  auto converted = co_await convert_and_prune(hub, kind, &objects, bytes);
  if (!converted) co_return converted;
  auto replace = [&] {
    for (std::size_t i = 0; i < objects.size(); ++i) {
      auto served = std::make_shared<StoredObject>(**places[i]);
      served->header = make_custom_header(*kind, objects[i], false);
      objects[i]["metadata"].erase("resourceVersion");
      auto object = std::make_shared<api::Object>(std::move(objects[i]));
      if (const Revision revision = served->object->revision(); revision != 0) {
        object->set_revision(revision);
        object->forget();
      }
      served->object = std::move(object);
      *places[i] = std::move(served);
    }
    return true;
  };
  co_await run_aside(hub->options.worker, bytes, replace);
  for (std::size_t i = 0; i < originals.size(); ++i) note_if_unchanged(*hub, *kind, *originals[i], **places[i]);
  co_return Result<void>();
}

}  // namespace

awaitable<void> compile_aside(HubPtr hub, const CustomKind* kind) {
  auto compile = [kind] { return &kind->structural(); };
  co_await run_aside(hub->options.worker, with_compilation(*kind, 0), compile);
}

awaitable<Result<void>> convert_custom_objects(HubPtr hub, const CustomKind* to, std::vector<Json>* objects) {
  const ServedDefinition& definition = to->definition();
  const std::string wanted = to->info().api_version();
  bool is_other_version = false;
  for (const Json& object : *objects) {
    const std::string& given = text_at(object, "apiVersion");
    if (given == wanted) continue;
    if (!definition.find(given)) {
      co_return failure(api::plain_error("request to convert CR from an invalid group/version: " + given));
    }
    is_other_version = true;
  }
  if (is_other_version && definition.outline().spec.conversion.strategy == "Webhook") {
    const Json webhook = Json::parse(definition.outline().spec.conversion.webhook.text.str(), nullptr, false);
    auto converted = co_await convert_by_webhook(hub, &webhook, wanted, objects);
    if (!converted) co_return converted;
  }
  for (Json& object : *objects) object["apiVersion"] = wanted;
  co_return Result<void>();
}

bool is_served_as_stored(const api::KindInfo& kind, const Header& header) {
  return !kind.custom || header.fields.find(kWrittenBy) == std::string_view(custom_kind(kind).fingerprint());
}

awaitable<Result<void>> convert_to_served(HubPtr hub, const api::KindInfo* kind, std::span<StoredObjectPtr> objects) {
  std::vector<StoredObjectPtr*> places;
  for (std::size_t i = 0; i < objects.size(); ++i) {
    if (objects[i] && !is_served_as_stored(*kind, *objects[i]->header)) places.push_back(&objects[i]);
    const bool is_last = i + 1 == objects.size();
    if (places.empty() || (places.size() < kConvertedAtOnce && !is_last)) continue;
    auto converted = co_await convert_some_to_served(hub, &custom_kind(*kind), std::move(places));
    if (!converted) co_return converted;
    places.clear();
    if (!is_last) co_await yield(hub->env);
  }
  co_return Result<void>();
}

awaitable<Result<StoredObjectPtr>> as_served(HubPtr hub, const api::KindInfo* kind, Result<StoredObjectPtr> object) {
  if (!object) co_return object;
  const std::span<StoredObjectPtr> one(&*object, 1);
  auto converted = co_await convert_to_served(hub, kind, one);
  if (!converted) co_return failure(converted.error());
  co_return object;
}

awaitable<Result<void>> convert_to_stored(HubPtr hub, const api::KindInfo* kind, Json* object, std::size_t bytes) {
  const CustomKind& storage = custom_kind(*kind).definition().storage();
  std::vector<Json> one;
  one.push_back(std::move(*object));
  auto converted = co_await convert_and_prune(hub, &storage, &one, bytes);
  *object = std::move(one.front());
  if (!converted) co_return converted;
  auto complete = [&] {
    storage.structural().apply_defaults(*object);
    make_whole_numbers_integers(*object);
    return true;
  };
  co_await run_aside(hub->options.worker, bytes, complete);
  co_return Result<void>();
}

std::shared_ptr<const Header> header_of_stored(const api::KindInfo& kind, const Json& object) {
  return make_custom_header(custom_kind(kind).definition().storage(), object, true);
}

}  // namespace kubeloop::apiserver
