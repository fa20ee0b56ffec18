// Converts a protobuf message into the same tree as JSON text, so that one decoder checks both formats.
#include "libs/api/codec/protobuf.hpp"

#include <algorithm>
#include <bit>
#include <chrono>

#include <fmt/format.h>

#include "libs/api/codec/json_tree.hpp"
#include "libs/api/codec/lenient_text.hpp"
#include "libs/api/codec/protobuf_wire.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::api {
namespace {

Status bad_protobuf(std::string message) {
  return Status(400, "BadRequest", std::move(message));
}

// A duration as Go writes it: "1h5m0s", "1.5s".
std::string go_duration(std::int64_t nanos) {
  if (nanos == 0) return "0s";
  const bool is_negative = nanos < 0;
  const std::uint64_t size = is_negative ? 0 - static_cast<std::uint64_t>(nanos) : static_cast<std::uint64_t>(nanos);
  const std::uint64_t seconds = size / 1'000'000'000;
  std::string fraction = fmt::format("{:09}", size % 1'000'000'000);
  fraction.erase(fraction.find_last_not_of('0') + 1);
  std::string text = is_negative ? "-" : "";
  if (seconds >= 3600) text += fmt::format("{}h", seconds / 3600);
  if (seconds >= 60) text += fmt::format("{}m", seconds / 60 % 60);
  return text + fmt::format("{}{}{}s", seconds % 60, fraction.empty() ? "" : ".", fraction);
}

const Field* find_number(const Type& type, int number) {
  for (const Field& field : type.fields) {
    if (field.number == number) return &field;
  }
  return nullptr;
}

// How deep lists and objects are nested in a parsed tree, whose parser has limited that.
int levels_of(const JsonNode& node) {
  if (node.kind != JsonNode::Kind::kList && node.kind != JsonNode::Kind::kObject) return 0;
  int deepest = 0;
  for (const JsonNode& child : node.children) deepest = std::max(deepest, levels_of(child));
  return deepest + 1;
}

// Turns messages into document trees, whose values decode_tree() then checks. Stops at the first error.
class Transcoder {
 public:
  Result<JsonNode> run(const Type& type, std::string_view message) {
    JsonNode object = JsonNode::make_object();
    read_struct(type, message, object, 1);
    if (!error_.empty()) return failure(bad_protobuf(std::move(error_)));
    return object;
  }

 private:
  bool fail(std::string why) {
    if (error_.empty()) error_ = std::move(why);
    return false;
  }

  bool malformed(const Type& type) { return fail(fmt::format("protobuf: malformed message {}", type.name)); }

  // Levels are counted as in JSON, so that the stored object can be read again.
  bool too_deep() { return fail(fmt::format("protobuf: nested deeper than {} levels", kMaxJsonDepth)); }

  bool count() {
    if (++values_ > kMaxJsonValues) return fail(fmt::format("protobuf: more than {} values", kMaxJsonValues));
    return true;
  }

  // Adds the fields of the message, also those of embedded structs, to `object`.
  bool read_struct(const Type& type, std::string_view message, JsonNode& object, int depth) {
    if (depth > kMaxJsonDepth) return too_deep();
    WireReader reader(message);
    while (auto wire = reader.next()) {
      const Field* field = find_number(type, wire->number);
      if (field == nullptr) continue;
      if (!read_field(*field, *wire, object, depth)) return error_.empty() ? malformed(type) : false;
    }
    return reader.failed() ? malformed(type) : true;
  }

  // False also when the wire type does not match the field.
  bool read_field(const Field& field, const WireField& wire, JsonNode& object, int depth) {
    if (field.is_inline) {
      return wire.wire_type == 2 && read_struct(*field.type, wire.bytes, object, depth + 1);
    }
    JsonNode* slot = object.member(field.name);
    if (field.shape == Shape::kOne) {
      JsonNode value;
      if (!read_value(field, wire, value, depth)) return false;
      if (slot == nullptr) {
        object.add(field.name, std::move(value));
      } else {
        value.key = field.name;
        *slot = std::move(value);
      }
      return true;
    }
    if (slot == nullptr) {
      slot = &object.add(field.name, field.shape == Shape::kList ? JsonNode::make_list() : JsonNode::make_object());
    }
    if (field.shape == Shape::kList) return read_element(field, wire, *slot, depth + 1);
    return read_entry(field, wire, *slot, depth + 1);
  }

  bool read_element(const Field& field, const WireField& wire, JsonNode& list, int depth) {
    const bool is_whole = field.scalar == Scalar::kInt32 || field.scalar == Scalar::kInt64;
    if (is_whole && wire.wire_type == 2) {  // packed
      WireReader numbers(wire.bytes);
      while (!numbers.at_end() && !numbers.failed()) {
        if (!count()) return false;
        list.children.push_back(whole_number(field, numbers.varint()));
      }
      return !numbers.failed();
    }
    JsonNode value;
    if (!read_value(field, wire, value, depth)) return false;
    list.children.push_back(std::move(value));
    return true;
  }

  // A map is encoded as a list of messages {1: key, 2: value}; an absent value is the zero value.
  bool read_entry(const Field& field, const WireField& wire, JsonNode& map, int depth) {
    if (wire.wire_type != 2) return false;
    WireReader reader(wire.bytes);
    std::string key;
    JsonNode value;
    while (auto part = reader.next()) {
      if (part->number == 1) {
        if (part->wire_type != 2) return false;
        key = with_whole_characters(part->bytes);
      } else if (part->number == 2 && !read_value(field, *part, value, depth)) {
        return false;
      }
    }
    if (reader.failed() || !count()) return false;
    map.add(std::move(key), std::move(value));
    return true;
  }

  static JsonNode whole_number(const Field& field, std::uint64_t value) {
    if (field.scalar == Scalar::kInt32) return JsonNode::make_integer(static_cast<std::int32_t>(value));
    return JsonNode::make_integer(static_cast<std::int64_t>(value));
  }

  bool read_value(const Field& field, const WireField& wire, JsonNode& out, int depth) {
    if (!count()) return false;
    switch (field.scalar) {
      case Scalar::kInt32:
      case Scalar::kInt64:
        out = whole_number(field, wire.value);
        return wire.wire_type == 0;
      case Scalar::kBool:
        out = JsonNode::make_bool(wire.value != 0);
        return wire.wire_type == 0;
      case Scalar::kDouble:
        out.kind = JsonNode::Kind::kNumber;
        out.text = nlohmann::json(std::bit_cast<double>(wire.value)).dump();
        return wire.wire_type == 1 && out.text != "null";  // null: not finite
      default:
        break;
    }
    if (wire.wire_type != 2) return false;
    switch (field.scalar) {
      case Scalar::kNone:
        if (field.type->is_either) return read_either(*field.type, wire.bytes, out, depth);
        out = JsonNode::make_object();
        return read_struct(*field.type, wire.bytes, out, depth + 1);
      case Scalar::kString:
        out = JsonNode::make_string(with_whole_characters(wire.bytes));
        return true;
      case Scalar::kBytes:
        out = JsonNode::make_string(crypto::base64_encode(wire.bytes));
        return true;
      case Scalar::kQuantity:
        return read_quantity(wire.bytes, out);
      case Scalar::kIntOrString:
        return read_int_or_string(wire.bytes, out);
      case Scalar::kTime:
      case Scalar::kMicroTime:
        return read_time(field, wire.bytes, out);
      case Scalar::kDuration:
        return read_duration(wire.bytes, out);
      case Scalar::kRaw:
        return field.alias.ends_with(".ExtraValue") ? read_strings(wire.bytes, out) : read_raw(wire.bytes, out, depth);
      default:
        return false;
    }
  }

  // The value is that of the last field that is set; a boolean that is not set is false.
  bool read_either(const Type& type, std::string_view message, JsonNode& out, int depth) {
    JsonNode fields = JsonNode::make_object();
    if (!read_struct(type, message, fields, depth)) return false;
    out = JsonNode();
    for (const Field& field : type.fields) {
      if (JsonNode* value = fields.member(field.name)) {
        out = std::move(*value);
      } else if (field.scalar == Scalar::kBool) {
        out = JsonNode::make_bool(false);
      }
    }
    return true;
  }

  bool read_quantity(std::string_view message, JsonNode& out) {
    out = JsonNode::make_string("0");
    WireReader reader(message);
    while (auto part = reader.next()) {
      if (part->number != 1) continue;
      if (part->wire_type != 2 || !is_valid_utf8(part->bytes)) return false;
      out.text = part->bytes.empty() ? "0" : std::string(part->bytes);
    }
    return !reader.failed();
  }

  // {1: type (0 number, 1 string), 2: the number, 3: the string}
  bool read_int_or_string(std::string_view message, JsonNode& out) {
    bool is_string = false;
    std::int32_t number = 0;
    std::string_view text;
    WireReader reader(message);
    while (auto part = reader.next()) {
      if (part->number == 1) is_string = part->value != 0;
      if (part->number == 2) number = static_cast<std::int32_t>(part->value);
      if (part->number == 3) text = part->bytes;
    }
    if (reader.failed()) return false;
    out = is_string ? JsonNode::make_string(with_whole_characters(text)) : JsonNode::make_integer(number);
    return true;
  }

  // {1: seconds since 1970, 2: nanoseconds}; an empty message means no time.
  bool read_time(const Field& field, std::string_view message, JsonNode& out) {
    std::int64_t seconds = 0;
    std::int64_t nanos = 0;
    WireReader reader(message);
    while (auto part = reader.next()) {
      if (part->number == 1) seconds = static_cast<std::int64_t>(part->value);
      if (part->number == 2) nanos = static_cast<std::int32_t>(part->value);
    }
    if (reader.failed()) return false;
    out = JsonNode();
    constexpr std::int64_t kYearOne = -62'135'596'800;  // Go's zero time
    constexpr std::int64_t kEndOfYear9999 = 253'402'300'799;
    if (message.empty() || (seconds == kYearOne && nanos == 0)) return true;
    if (seconds < kYearOne || seconds > kEndOfYear9999 || nanos < 0 || nanos >= 1'000'000'000) {
      return fail(fmt::format("protobuf: {} is out of range", field.name));
    }
    // WallTime ends some 290 years from 1970, so it only gives the time of day.
    const auto day = std::chrono::floor<std::chrono::days>(std::chrono::sys_seconds(std::chrono::seconds(seconds)));
    const WallTime time{std::chrono::seconds(seconds) - day.time_since_epoch() + std::chrono::nanoseconds(nanos)};
    const std::chrono::year_month_day date(day);
    const std::string of_day = field.scalar == Scalar::kTime ? format_time(time) : format_micro_time(time);
    out = JsonNode::make_string(fmt::format("{:04}-{:02}-{:02}{}", static_cast<int>(date.year()),
                                            static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
                                            of_day.substr(of_day.find('T'))));
    return true;
  }

  bool read_duration(std::string_view message, JsonNode& out) {
    std::int64_t nanos = 0;
    WireReader reader(message);
    while (auto part = reader.next()) {
      if (part->number == 1) nanos = static_cast<std::int64_t>(part->value);
    }
    out = JsonNode::make_string(go_duration(nanos));
    return !reader.failed();
  }

  // {1: a string, repeated}
  bool read_strings(std::string_view message, JsonNode& out) {
    out = JsonNode::make_list();
    WireReader reader(message);
    while (auto part = reader.next()) {
      if (part->number != 1) continue;
      if (part->wire_type != 2 || !count()) return false;
      out.children.push_back(JsonNode::make_string(with_whole_characters(part->bytes)));
    }
    return !reader.failed();
  }

  // {1: JSON text}
  bool read_raw(std::string_view message, JsonNode& out, int depth) {
    out = JsonNode();
    WireReader reader(message);
    while (auto part = reader.next()) {
      if (part->number != 1 || part->bytes.empty()) continue;
      // A JSON value needs at least two bytes, so this keeps the whole document within the limit.
      values_ += part->bytes.size() / 2;
      if (!count()) return false;
      auto tree = parse_json_tree(part->bytes);
      if (!tree) return fail(tree.error().message());
      if (depth + levels_of(*tree) > kMaxJsonDepth) return too_deep();
      out = std::move(*tree);
    }
    return !reader.failed();
  }

  std::string error_;
  std::size_t values_ = 0;
};

// Unknown{1: TypeMeta{1: apiVersion, 2: kind}, 2: raw, 3: contentEncoding, 4: contentType}
struct Envelope {
  std::string api_version;
  std::string kind;
  std::string_view raw;
};

Result<Envelope> open_envelope(std::string_view body) {
  if (!body.starts_with(kProtobufMagic))
    return failure(
        bad_protobuf("provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]"));
  Envelope envelope;
  std::string_view type_meta;
  WireReader reader(body.substr(kProtobufMagic.size()));
  while (auto part = reader.next()) {
    if (part->number == 1) type_meta = part->bytes;
    if (part->number == 2) envelope.raw = part->bytes;
    if (part->number == 3 && !part->bytes.empty())
      return failure(bad_protobuf("encoded protobuf bodies are not supported"));
  }
  WireReader meta(type_meta);
  while (auto part = meta.next()) {
    if (part->number == 1) envelope.api_version = part->bytes;
    if (part->number == 2) envelope.kind = part->bytes;
  }
  const bool is_text = is_valid_utf8(envelope.api_version) && is_valid_utf8(envelope.kind);
  if (reader.failed() || meta.failed() || !is_text) return failure(bad_protobuf("protobuf: malformed envelope"));
  return envelope;
}

}  // namespace

Result<Decoded> decode_protobuf(const Schema& schema, const KindInfo& kind, std::string_view body) {
  if (body.size() > kMaxJsonBytes) {
    return failure(413, "RequestEntityTooLarge", fmt::format("Request entity too large: limit is {}", kMaxJsonBytes));
  }
  auto envelope = open_envelope(body);
  if (!envelope) {
    return failure(unrecognized(kind, envelope.error().message(), body));
  }
  Transcoder transcoder;
  auto object = transcoder.run(*kind.type, envelope->raw);
  if (!object) return failure(cannot_be_handled(kind.kind, kind.version, kind, object.error().message()));
  if (!envelope->api_version.empty()) {
    object->add("apiVersion", JsonNode::make_string(std::move(envelope->api_version)));
  }
  if (!envelope->kind.empty()) object->add("kind", JsonNode::make_string(std::move(envelope->kind)));
  auto decoded = decode_tree(schema, kind, std::move(*object));
  // The only warnings are for duplicate keys of maps, which protobuf allows: the last one wins.
  if (decoded) decoded->warnings.clear();
  return decoded;
}

}  // namespace kubeloop::api
