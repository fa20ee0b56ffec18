// Implements decode_struct() (json.hpp): converts a document tree into an object of a schema type. Checks the types
// with the messages of Kubernetes' strict JSON decoder, and omits the empty values that its encoder omits.
#include "libs/api/codec/json.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include "libs/api/codec/go_texts.hpp"
#include "libs/api/codec/json_tree.hpp"
#include "libs/api/codec/lenient_text.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/schema/either.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

using nlohmann::json;
using Kind = JsonNode::Kind;

// For the type "core/v1.PodSpec", name_in_package() is "PodSpec" and shown_name() is "v1.PodSpec".
std::string_view name_in_package(const Type& type) {
  return std::string_view(type.name).substr(type.name.find('.') + 1);
}
std::string_view shown_name(const Type& type) {
  return std::string_view(type.name).substr(type.name.find('/') + 1);
}

std::string_view scalar_name(Scalar scalar) {
  switch (scalar) {
    case Scalar::kInt32:
      return "int32";
    case Scalar::kInt64:
      return "int64";
    case Scalar::kBool:
      return "bool";
    case Scalar::kDouble:
      return "float64";
    case Scalar::kBytes:
      return "[]uint8";
    case Scalar::kQuantity:
      return "resource.Quantity";
    case Scalar::kIntOrString:
      return "intstr.IntOrString";
    case Scalar::kTime:
      return "v1.Time";
    case Scalar::kMicroTime:
      return "v1.MicroTime";
    case Scalar::kDuration:
      return "v1.Duration";
    default:
      return "string";
  }
}

std::string element_name(const Field& field) {
  return field.type != nullptr ? std::string(shown_name(*field.type)) : std::string(scalar_name(field.scalar));
}

// The field's Go type as messages show it: []v1.Container, map[string]string, v1.PullPolicy.
std::string type_name(const Field& field) {
  if (field.type != nullptr && !field.alias.empty()) return field.alias;
  if (field.shape == Shape::kList) return "[]" + (field.alias.empty() ? element_name(field) : field.alias);
  if (!field.alias.empty()) return field.alias;
  return field.shape == Shape::kMap ? "map[string]" + element_name(field) : element_name(field);
}

// The kind of the Go value that a strategic merge has for this node.
std::string_view go_kind(const JsonNode& node) {
  switch (node.kind) {
    case Kind::kInteger:
      return "int64";
    case Kind::kNumber:
      return "float64";
    case Kind::kList:
      return "slice";
    case Kind::kObject:
      return "map";
    default:
      return json_kind_name(node);
  }
}

// The converter's message for a value that does not fit a scalar. It differs when Go could convert the value. Source:
// fromUnstructured of apimachinery's converter.
std::string unconvertible(const JsonNode& node, Scalar scalar, std::string_view wanted) {
  const bool is_whole = node.kind == Kind::kInteger, is_number = is_whole || node.kind == Kind::kNumber;
  const bool is_integer = scalar == Scalar::kInt32 || scalar == Scalar::kInt64;
  if ((is_whole && scalar == Scalar::kString) || (is_number && is_integer)) {
    return fmt::format("cannot convert {} to {}", go_kind(node), wanted);
  }
  if (scalar == Scalar::kBytes) return fmt::format("cannot restore slice from {}", go_kind(node));
  return fmt::format("unrecognized type: {}", scalar_name(scalar));
}

// Whether Kubernetes' encoder omits the value of an omitempty field. Structs and quantities are never omitted.
bool is_empty(const Field& field, const json& value) {
  if (field.shape != Shape::kOne) return value.empty();
  switch (field.scalar) {
    case Scalar::kString:
    case Scalar::kBytes:
      return value.get_ref<const std::string&>().empty();
    case Scalar::kInt32:
    case Scalar::kInt64:
      return value.get<std::int64_t>() == 0;
    case Scalar::kBool:
      return !value.get<bool>();
    case Scalar::kDouble:
      return value.get<double>() == 0;
    default:
      return false;
  }
}

class StructDecoder {
 public:
  explicit StructDecoder(Wording wording) : is_converter_(wording == Wording::kStrategicMerge) {}

  Result<Decoded> run(const Type& type, JsonNode node) {
    Decoded decoded;
    decoded.object = json::object();
    if (node.kind != Kind::kObject) {
      fail(fmt::format("json: cannot unmarshal {} into Go value of type {}", json_kind_name(node), shown_name(type)));
    } else {
      decode_members(type, node, decoded.object);
    }
    if (error_) return failure(400, "BadRequest", std::move(*error_));
    decoded.warnings = std::move(warnings_);
    return decoded;
  }

 private:
  // Extends a path, and shortens it again at the end of the scope.
  class Step {
   public:
    // Adds ".NAME", or "NAME" to an empty path.
    Step(std::string& path, std::string_view name, std::string_view embedded = {}) : path_(path), size_(path.size()) {
      if (!path.empty()) path += '.';
      path += embedded;
      path += name;
    }
    Step(std::string& path, std::size_t item) : path_(path), size_(path.size()) { path += fmt::format("[{}]", item); }
    ~Step() { path_.resize(size_); }
    Step(const Step&) = delete;
    Step& operator=(const Step&) = delete;

   private:
    std::string& path_;
    std::size_t size_;
  };

  void fail(std::string message) {
    if (!error_) error_ = std::move(message);
  }

  void mismatch(std::string_view found, std::string_view wanted) {
    fail(fmt::format("json: cannot unmarshal {} into Go struct field {}.{} of type {}", found,
                     is_lenient_ ? either_owner_ : struct_, fields_, wanted));
  }

  void warn(std::string_view what, const std::string& key) {
    if (is_lenient_) return;
    std::string text = fmt::format("{} field \"{}{}{}\"", what, path_, path_.empty() ? "" : ".", key);
    if (warnings_.size() >= kMaxWarnings || std::ranges::find(warnings_, text) != warnings_.end()) return;
    warnings_.push_back(std::move(text));
  }

  void decode_members(const Type& type, JsonNode& node, json& out) {
    const std::string_view outer = struct_;
    std::vector<const Field*> seen;
    for (JsonNode& child : node.children) {
      const Field* field = type.find(child.key);
      if (field == nullptr) {
        warn("unknown", child.key);
        continue;
      }
      if (std::ranges::find(seen, field) != seen.end()) {
        warn("duplicate", child.key);
      } else {
        seen.push_back(field);
      }
      struct_ = name_in_package(type);
      decode_field(*field, embedded_in(type, *field), child, out);
      if (error_) return;
    }
    struct_ = outer;
  }

  // "VolumeSource." for the field hostPath of a Volume: errors name the embedded structs around a field.
  static std::string embedded_in(const Type& type, const Field& field) {
    if (&field >= type.fields.data() && &field < type.fields.data() + type.fields.size()) return "";
    for (const Field& embedded : type.fields) {
      if (!embedded.is_inline || embedded.type->find(field.name) != &field) continue;
      return std::string(name_in_package(*embedded.type)) + "." + embedded_in(*embedded.type, field);
    }
    return "";
  }

  void decode_field(const Field& field, const std::string& embedded, JsonNode& node, json& out) {
    if (node.kind == Kind::kNull) {
      out.erase(field.name);
      return;
    }
    Step in_document(path_, field.name);
    Step in_struct(fields_, field.name, embedded);
    json value;
    if (field.shape == Shape::kList) {
      value = decode_list(field, node);
    } else if (field.shape == Shape::kMap) {
      value = decode_map(field, node);
    } else {
      value = decode_value(field, node);
    }
    if (error_) return;
    const bool is_nothing = value.is_null() && (field.scalar == Scalar::kTime || field.type != nullptr);
    const bool is_omitted = field.is_omitted_when_empty && !field.is_pointer && is_empty(field, value);
    if (is_nothing || field.is_disabled || is_omitted) {
      out.erase(field.name);
    } else {
      // Kubernetes' storage format does not distinguish an empty list or map from an absent one. With `pointer`, the
      // difference matters before the object is stored.
      const bool is_none = field.shape != Shape::kOne && !field.is_pointer && value.empty();
      out[field.name] = is_none ? json() : std::move(value);
    }
  }

  json decode_list(const Field& field, JsonNode& node) {
    json list = json::array();
    if (node.kind != Kind::kList) {
      if (is_converter_) fail(fmt::format("cannot restore slice from {}", go_kind(node)));
      mismatch(json_kind_name(node), type_name(field));
      return list;
    }
    const std::string_view outer = struct_;
    for (std::size_t i = 0; i < node.children.size() && !error_; ++i) {
      Step in_document(path_, i);
      list.push_back(decode_element(field, node.children[i]));
      struct_ = outer;
    }
    return list;
  }

  json decode_map(const Field& field, JsonNode& node) {
    json map = json::object();
    if (node.kind != Kind::kObject) {
      if (is_converter_) fail(fmt::format("cannot restore map from {}", go_kind(node)));
      mismatch(json_kind_name(node), type_name(field));
      return map;
    }
    for (JsonNode& child : node.children) {
      if (map.contains(child.key)) warn("duplicate", child.key);
      Step in_document(path_, child.key);
      json& value = map[child.key];  // first, since a raw value takes its whole node
      value = decode_element(field, child);
      if (error_) break;
    }
    return map;
  }

  // As in Go, a null element becomes the zero value of its type.
  json decode_element(const Field& field, JsonNode& node) {
    if (node.kind != Kind::kNull) return decode_value(field, node);
    switch (field.scalar) {
      case Scalar::kNone:
        return field.type->is_either ? json() : json::object();
      case Scalar::kInt32:
      case Scalar::kInt64:
      case Scalar::kDouble:
      case Scalar::kIntOrString:
        return json(0);
      case Scalar::kBool:
        return json(false);
      case Scalar::kQuantity:
        return json("0");
      case Scalar::kString:
      case Scalar::kBytes:
        return json("");
      default:
        return json(nullptr);
    }
  }

  json decode_value(const Field& field, JsonNode& node) {
    switch (field.scalar) {
      case Scalar::kNone: {
        if (field.type->is_either) return decode_either(*field.type, node);
        json object = json::object();
        if (node.kind == Kind::kObject) {
          decode_members(*field.type, node, object);
        } else {
          if (is_converter_) fail(fmt::format("cannot restore struct from: {}", go_kind(node)));
          mismatch(json_kind_name(node), shown_name(*field.type));
        }
        return object;
      }
      case Scalar::kString:
        if (node.kind == Kind::kString) return json(std::move(node.text));
        break;
      case Scalar::kBool:
        if (node.kind == Kind::kBool) return json(node.boolean);
        break;
      case Scalar::kInt32:
      case Scalar::kInt64:
        return decode_integer(field, node);
      case Scalar::kDouble:
        if (node.kind == Kind::kInteger || node.kind == Kind::kNumber) return decode_double(node);
        break;
      case Scalar::kBytes:
        return decode_bytes(field, node);
      case Scalar::kQuantity:
        return decode_quantity(field, node);
      case Scalar::kIntOrString:
        return decode_int_or_string(node);
      case Scalar::kTime:
      case Scalar::kMicroTime:
        return decode_time(field, node);
      case Scalar::kDuration:
        if (node.kind == Kind::kString) return json(std::move(node.text));
        mismatch(json_kind_name(node), "string");
        return json();
      case Scalar::kRaw:
        return from_tree(std::move(node));
    }
    const bool has_own_name = !field.alias.empty() && field.shape != Shape::kMap;
    const auto wanted = has_own_name ? field.alias : element_name(field);
    if (is_converter_) fail(unconvertible(node, field.scalar, wanted));
    mismatch(json_kind_name(node), wanted);
    return json();
  }

  // Kubernetes decodes these types with a decoder of their own, which warns of nothing. One without a boolean takes any
  // other value, and an empty list, as null.
  json decode_either(const Type& type, JsonNode& node) {
    const Field* field = nullptr;
    if (node.kind == Kind::kObject) field = alternative_for(type, json::value_t::object);
    if (node.kind == Kind::kList && !node.children.empty()) field = alternative_for(type, json::value_t::array);
    if (node.kind == Kind::kBool) field = alternative_for(type, json::value_t::boolean);
    if (field == nullptr) {
      if (alternative_for(type, json::value_t::boolean) != nullptr) fail("boolean or JSON schema expected");
      return json();
    }
    const bool was_lenient = std::exchange(is_lenient_, true);
    if (!was_lenient) either_owner_ = struct_;
    json value = field->shape == Shape::kList ? decode_list(*field, node) : decode_value(*field, node);
    is_lenient_ = was_lenient;
    return value;
  }

  // Go writes a whole number without a fraction, also if it was given as 1.0 or in protobuf.
  static json decode_double(JsonNode& node) {
    constexpr double kLargestExact = 9007199254740992.0;  // 2^53
    json value = from_tree(std::move(node));
    if (!value.is_number_float()) return value;
    const auto number = value.get<double>();
    const bool is_whole = std::abs(number) <= kLargestExact && std::trunc(number) == number;
    return is_whole ? json(static_cast<std::int64_t>(number)) : value;
  }

  json decode_integer(const Field& field, JsonNode& node) {
    constexpr std::int64_t kLow = std::numeric_limits<std::int32_t>::min();
    constexpr std::int64_t kHigh = std::numeric_limits<std::int32_t>::max();
    const bool is_narrow = field.scalar == Scalar::kInt32;
    if (node.kind == Kind::kInteger && (!is_narrow || (node.integer >= kLow && node.integer <= kHigh))) {
      return json(node.integer);
    }
    if (is_converter_) fail(unconvertible(node, field.scalar, element_name(field)));
    if (node.kind == Kind::kInteger) {
      mismatch(fmt::format("number {}", node.integer), element_name(field));
    } else if (node.kind == Kind::kNumber) {
      mismatch("number " + node.text, element_name(field));
    } else {
      mismatch(json_kind_name(node), element_name(field));
    }
    return json();
  }

  json decode_bytes(const Field& field, JsonNode& node) {
    if (node.kind == Kind::kList) {
      const auto bytes = bytes_of_list(from_tree(node));  // a map still needs its key
      if (!bytes) mismatch(bytes.error(), "uint8");
      return json(crypto::base64_encode(bytes.value_or("")));
    }
    if (node.kind != Kind::kString) {
      if (is_converter_) fail(unconvertible(node, field.scalar, ""));
      mismatch(json_kind_name(node), element_name(field));
      return json();
    }
    // Line breaks are allowed in base64 and dropped.
    const std::string given = node.text;
    std::erase_if(node.text, [](char c) { return c == '\n' || c == '\r'; });
    if (!crypto::base64_decode(node.text)) {
      fail(fmt::format("{}illegal base64 data at input byte {}", is_converter_ ? "error decoding from json: " : "",
                       first_bad_base64(given)));
    }
    return json(std::move(node.text));
  }

  json decode_quantity(const Field& field, JsonNode& node) {
    std::string text;
    if (node.kind == Kind::kInteger) {
      text = std::to_string(node.integer);
    } else if (node.kind == Kind::kString || node.kind == Kind::kNumber) {
      text = trim(node.text);
    } else {
      text = json_kind_name(node);
    }
    auto quantity = parse_quantity(text);
    if (!quantity) {
      fail(quantity.error().message());
      return json();
    }
    // In a ResourceList, amounts are rounded up to a thousandth.
    const bool is_resource = field.shape == Shape::kMap && field.alias == "v1.ResourceList";
    return json(is_resource ? quantity->rounded_up_to_milli().text() : quantity->text());
  }

  json decode_int_or_string(JsonNode& node) {
    if (node.kind == Kind::kString) return json(std::move(node.text));
    constexpr std::int64_t kLow = std::numeric_limits<std::int32_t>::min();
    constexpr std::int64_t kHigh = std::numeric_limits<std::int32_t>::max();
    if (node.kind == Kind::kInteger && node.integer >= kLow && node.integer <= kHigh) return json(node.integer);
    std::string found(json_kind_name(node));
    if (node.kind == Kind::kInteger) found += fmt::format(" {}", node.integer);
    if (node.kind == Kind::kNumber) found += " " + node.text;
    mismatch(found, "int32");
    return json();
  }

  void bad_time(std::string_view text, bool is_micro, std::string_view rest, std::string_view wanted) {
    // Quoting makes a text up to four times as long, and the message has it twice.
    constexpr std::size_t kMaxQuoted = 1024;
    text = text.substr(0, kMaxQuoted);
    rest = rest.substr(0, kMaxQuoted);
    fail(fmt::format("parsing time {} as \"2006-01-02T15:04:05{}Z07:00\": cannot parse {} as \"{}\"",
                     ascii_quoted(text), is_micro ? ".000000" : "", ascii_quoted(rest), wanted));
  }

  // Whether the year is outside the range of WallTime. Such a time is stored as it was written.
  static bool is_outside_clock(const std::string& text) {
    return text.size() > 4 && (text < "1700" || text > "2200") &&
           std::ranges::all_of(text.substr(0, 4), [](unsigned char c) { return std::isdigit(c) != 0; });
  }

  json decode_time(const Field& field, JsonNode& node) {
    if (node.kind != Kind::kString) {
      mismatch(json_kind_name(node), "string");
      return json();
    }
    const auto time = parse_time(node.text);
    if (time && is_outside_clock(node.text)) {
      // Go's zero time is written as null.
      return node.text == "0001-01-01T00:00:00Z" ? json(nullptr) : json(std::move(node.text));
    }
    const bool is_micro = field.scalar == Scalar::kMicroTime;
    constexpr std::size_t kSeconds = 19;  // the length of 2006-01-02T15:04:05
    if (time && is_micro && node.text[kSeconds] != '.') {
      bad_time(node.text, is_micro, std::string_view(node.text).substr(kSeconds), ".000000");
    } else if (!time) {
      bad_time(node.text, is_micro, node.text, "2006");
    }
    if (error_) return json();
    return json(is_micro ? format_micro_time(*time) : format_time(*time));
  }

  std::optional<std::string> error_;
  std::vector<std::string> warnings_;
  std::string path_;               // spec.containers[0].image, for warnings
  std::string fields_;             // spec.containers.image, for errors
  std::string_view struct_;        // Container: the struct whose field is being decoded, for errors
  bool is_converter_;              // use the converter's messages instead of the JSON decoder's
  bool is_lenient_ = false;        // inside of an either type, where unknown and duplicate fields get no warning
  std::string_view either_owner_;  // the struct around the outermost one, which errors name instead of `struct_`
};

}  // namespace

Result<Decoded> decode_struct(const Type& type, JsonNode value, Wording wording) {
  StructDecoder decoder(wording);
  return decoder.run(type, std::move(value));
}

}  // namespace kubeloop::api
