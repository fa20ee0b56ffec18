// Encodes and decodes the values of built-in kinds, of custom objects, and of the node ports in use.
#include "apiserver/storage/etcd/values.hpp"

#include <fmt/format.h>

#include <map>
#include <mutex>

#include "apiserver/kinds/conversions.hpp"
#include "apiserver/kinds/custom/outline.hpp"
#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/kinds/strategies/jobs/jobs.hpp"
#include "apiserver/storage/etcd/older_versions.hpp"
#include "apiserver/storage/etcd/protobuf_text.hpp"
#include "apiserver/storage/etcd/stored_definitions.hpp"
#include "apiserver/storage/object_header.hpp"
#include "libs/api/codec/go_texts.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/codec/protobuf.hpp"
#include "libs/api/codec/protobuf_wire.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::apiserver::etcd_driver {
namespace {

std::unexpected<Status> unreadable(std::string_view why) {
  constexpr std::size_t kMaxBytes = 300;
  return failure(500, "InternalError", printable_line(why.substr(0, kMaxBytes)));
}

struct Envelope {
  std::string_view api_version, kind, message;
};

// "k8s\0", then {1: {1: apiVersion, 2: kind}, 2: the message, 3: its encoding, 4: its media type}
std::optional<Envelope> open_envelope(std::string_view value) {
  if (!value.starts_with(api::kProtobufMagic)) return std::nullopt;
  Envelope envelope;
  api::WireReader reader(value.substr(api::kProtobufMagic.size()));
  while (const auto part = reader.next()) {
    if (part->number == 2) envelope.message = part->bytes;
    if (part->number != 1) continue;
    api::WireReader type(part->bytes);
    while (const auto name = type.next()) {
      if (name->number == 1) envelope.api_version = name->bytes;
      if (name->number == 2) envelope.kind = name->bytes;
    }
  }
  if (reader.failed()) return std::nullopt;
  return envelope;
}

std::string close_envelope(const Envelope& envelope) {
  std::string type, out(api::kProtobufMagic);
  api::append_bytes(type, 1, envelope.api_version);
  api::append_bytes(type, 2, envelope.kind);
  api::append_bytes(out, 1, type);
  api::append_bytes(out, 2, envelope.message);
  api::append_bytes(out, 3, "");
  api::append_bytes(out, 4, "");
  return out;
}

const api::Schema& schema_of_kind(const api::KindInfo& kind) {
  return *api::Schema::of(kind.gates.release());
}

// Kubernetes goes on storing the previous version of a kind for a while, so that the release before can read it.
bool is_stored_as_beta(const api::KindInfo& kind) {
  if (kind.kind == "VolumeAttributesClass") return !kind.gates.is_on("VolumeAttributesClassStoredAsV1");
  return kind.kind == "MutatingAdmissionPolicy" || kind.kind == "MutatingAdmissionPolicyBinding";
}

// Made at the first use of each kind.
const ProtobufText& protobuf_text_of(const api::KindInfo& kind) {
  static std::mutex mutex;
  static std::map<const api::KindInfo*, ProtobufText> known;  // never iterated
  const std::lock_guard lock(mutex);
  return known.try_emplace(&kind, kind).first->second;
}

// The kind with whose schema a value of `stored` can be read that says it has this apiVersion and kind.
Result<const api::KindInfo*> kind_of_value(const api::KindInfo& stored, std::string_view api_version,
                                           std::string_view kind) {
  if (kind == stored.kind) {
    if (api_version == stored.api_version()) return &stored;
    if (is_equivalent_version(api_version, kind)) return &stored;
    for (const auto& other : schema_of_kind(stored).kinds()) {
      if (other->kind == kind && other->api_version() == api_version && find_conversion(*other)) return other.get();
    }
  }
  return unreadable(fmt::format("it holds the kind \"{}\" of \"{}\", not {} of {}", kind, api_version, stored.kind,
                                stored.api_version()));
}

// Keeps the text of managedFields as it is, if it can.
Result<Json> parse_object(std::string_view value) {
  while (value.ends_with('\n')) value.remove_suffix(1);
  api::PlainJson plain(value);
  const bool is_plain = plain.skip(0) && !value.contains('\n');
  Result<Json> object = is_plain ? api::parse_document(value) : api::parse_json(value);
  if (!object || !member(*object, "metadata").is_object()) return unreadable("it is not an object in protobuf or JSON");
  (*object)["metadata"].erase("resourceVersion");
  return object;
}

Value value_of_document(const api::KindInfo& kind, Json object) {
  Value value;
  value.header = make_header(kind, object);
  value.text = api::Object(std::move(object)).stored();
  return value;
}

// As in Kubernetes, reading adds the defaults that depend on other fields: kube-apiserver stores a new Job without the
// labels that it gets from its template. Pods are too many for that, and have all of theirs from the beginning.
bool has_defaults_on_reading(const api::KindInfo& kind) {
  return kind.full_name != "pods" && find_strategy(kind).set_defaults != nullptr;
}

// `object` is of the kind `given`.
Value value_in_version(const api::KindInfo& stored, const api::KindInfo& given, Json object) {
  if (&given != &stored) find_conversion(given)->to_stored(object);
  if (has_defaults_on_reading(stored)) find_strategy(stored).set_defaults(object);
  if (stored.full_name == "jobs.batch") take_template_labels(object);
  return value_of_document(stored, std::move(object));
}

// Checks the types of an object of the kind `given`, and adds its defaults.
Result<Value> value_of_unchecked(const api::KindInfo& stored, const api::KindInfo& given, Json object) {
  object["apiVersion"] = given.api_version();
  auto decoded = api::decode_document(schema_of_kind(given), given, std::move(object));
  if (!decoded) return unreadable(decoded.error().message());
  api::apply_defaults(*given.type, decoded->object);
  return value_in_version(stored, given, std::move(decoded->object));
}

Result<Value> decode_older(const api::KindInfo& kind, std::string_view api_version, std::string_view value) {
  auto object = convert_older_value(kind, api_version, value);
  if (!object) return unreadable(object.error().message());
  if (!member(*object, "metadata").is_object()) return unreadable("it has no metadata");
  (*object)["metadata"].erase("resourceVersion");
  return value_of_unchecked(kind, kind, std::move(*object));
}

Result<Value> decode_json(const api::KindInfo& kind, std::string_view value) {
  auto object = parse_object(value);
  if (!object) return failure(object.error());
  if (kind.full_name == kDefinitionResource && text_at(*object, "apiVersion") == "apiextensions.k8s.io/v1beta1") {
    definition_from_v1beta1(*object);
  }
  const std::string api_version = text_at(*object, "apiVersion");
  if (is_converted_version(api_version, kind.kind)) return decode_older(kind, api_version, value);
  const auto given = kind_of_value(kind, api_version, text_at(*object, "kind"));
  if (!given) return failure(given.error());
  return value_of_unchecked(kind, **given, std::move(*object));
}

Json document_without_revision(const api::StoredText& text) {
  Json object = api::parse_document(text.json);
  object["metadata"].erase("resourceVersion");
  return object;
}

// As Go writes a struct: kind and apiVersion first.
std::string encode_json(Json object) {
  std::string out =
      fmt::format(R"({{"kind":"{}","apiVersion":"{}")", text_at(object, "kind"), text_at(object, "apiVersion"));
  object.erase("kind");
  object.erase("apiVersion");
  const std::size_t brace = out.size();
  api::append_document(out, object);
  out[brace] = ',';
  return api::html_escaped_json(out) + '\n';
}

}  // namespace

Result<std::string> encode_built_in(const api::KindInfo& kind, const api::StoredText& text) {
  if (kind.full_name == kDefinitionResource) {
    Json definition = document_without_revision(text);
    definition_to_v1beta1(definition);
    return encode_json(std::move(definition));
  }
  if (kind.group == "apiregistration.k8s.io") return encode_json(document_without_revision(text));
  auto value = api::encode_protobuf(schema_of_kind(kind), text.json);
  if (!value) return unreadable("an object of " + kind.full_name + " has no form in protobuf");
  if (!is_stored_as_beta(kind)) return std::move(*value);
  const std::string beta_version = kind.group + "/v1beta1";
  Envelope envelope = open_envelope(*value).value_or(Envelope());
  envelope.api_version = beta_version;
  return close_envelope(envelope);
}

Result<Value> decode_built_in(const api::KindInfo& kind, std::string_view value) {
  if (!value.starts_with(api::kProtobufMagic)) return decode_json(kind, value);
  const auto envelope = open_envelope(value);
  if (!envelope) return unreadable("its protobuf envelope is malformed");
  if (is_converted_version(envelope->api_version, kind.kind)) return decode_older(kind, envelope->api_version, value);
  const auto given = kind_of_value(kind, envelope->api_version, envelope->kind);
  if (!given) return failure(given.error());
  if (kind.full_name == kDefinitionResource) return unreadable("a definition must be stored as JSON");
  const ProtobufText& reader = protobuf_text_of(**given);
  auto text = reader.whole(envelope->message);
  if (!text) return unreadable("its protobuf message is malformed");
  if (*given != &kind || has_defaults_on_reading(kind))
    return value_in_version(kind, **given, document_without_revision(*text));
  return Value{make_header(kind, reader.for_header(envelope->message)),
               std::make_shared<const api::StoredText>(std::move(*text))};
}

Result<std::string> encode_custom(const api::StoredText& text) {
  return api::html_escaped_json(api::json_text(document_without_revision(text))) + '\n';
}

Result<Value> decode_custom(const std::string& resource, std::string_view value) {
  auto object = parse_object(value);
  if (!object) return failure(object.error());
  if (text_at(*object, "apiVersion").empty() || text_at(*object, "kind").empty()) {
    return unreadable("it has no apiVersion or no kind");
  }
  api::KindInfo kind;
  kind.full_name = resource;
  return value_of_document(kind, std::move(*object));
}

// {1: metadata, 2: the range, 3: the bits}
Result<std::string> encode_node_ports(const api::StoredText& text) {
  const Json object = api::parse_document(text.json);
  std::string metadata, message;
  for (const auto& field : api::Schema::builtin().find_type("meta/v1.ObjectMeta")->message_fields) {
    metadata += field.when_absent;
  }
  api::append_bytes(message, 1, metadata);
  api::append_bytes(message, 2, text_at(object, "range"));
  api::append_bytes(message, 3, crypto::base64_decode(text_at(object, "data")).value_or(""));
  return close_envelope(Envelope{"v1", "RangeAllocation", message});
}

Result<Value> decode_node_ports(std::string_view value) {
  Json object{{"apiVersion", "v1"}, {"kind", "RangeAllocation"}};
  if (const auto envelope = open_envelope(value); envelope && envelope->kind == "RangeAllocation") {
    api::WireReader reader(envelope->message);
    while (const auto part = reader.next()) {
      if (part->number == 2) object["range"] = part->bytes;
      if (part->number == 3) object["data"] = crypto::base64_encode(part->bytes);
    }
    if (reader.failed()) return unreadable("its protobuf message is malformed");
  } else {
    const auto parsed = parse_object(value);
    if (!parsed) return failure(parsed.error());
    object["range"] = text_at(*parsed, "range");
    object["data"] = text_at(*parsed, "data");
  }
  return Value{nullptr, api::Object(std::move(object)).stored()};
}

}  // namespace kubeloop::apiserver::etcd_driver
