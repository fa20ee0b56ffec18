// The hash of a pod template. Kubernetes' controllers hash the text that Go's spew package prints for the struct, so
// this file prints a template in the same way: every field of every struct, with its name and type in Go. Both follow
// from the schema tables, except for the fields in kExceptions. Source: ComputeHash in Kubernetes' controller_utils.
#include "controller-manager/framework/template_hash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <map>

#include "libs/api/codec/json_text.hpp"
#include "libs/api/names.hpp"
#include "libs/api/quantity.hpp"
#include "libs/api/schema/schema.hpp"

namespace kubeloop::controller_manager {
namespace {

using api::Field;
using api::Quantity;
using api::Scalar;
using api::Schema;
using api::Shape;
using api::Type;
using nlohmann::json;

// Go writes these in upper case when a name begins with them.
constexpr std::array<std::string_view, 21> kInitialisms{"api",  "aws",  "csi",  "dns", "fc",  "fs",    "gce",
                                                        "gmsa", "grpc", "http", "ip",  "iqn", "iscsi", "nfs",
                                                        "os",   "rbd",  "se",   "ssl", "tcp", "tty",   "uid"};

struct Exception {
  std::string_view field;    // TYPE.NAME
  std::string_view go_name;  // "" when it follows from the name
  std::string_view after;    // the field before it in Go; "" when the table has the same order
};
constexpr std::array<Exception, 25> kExceptions{{
    {"PodTemplateSpec.metadata", "ObjectMeta", ""},
    {"PersistentVolumeClaimTemplate.metadata", "ObjectMeta", ""},
    {"PodSpec.serviceAccount", "DeprecatedServiceAccount", "serviceAccountName"},
    {"PodSpec.hostNetwork", "", "nodeName"},
    {"PodSpec.hostPID", "", "hostNetwork"},
    {"PodSpec.hostIPC", "", "hostPID"},
    {"PodSpec.shareProcessNamespace", "", "hostIPC"},
    {"PodSpec.enableServiceLinks", "", "runtimeClassName"},
    {"PodSpec.preemptionPolicy", "", "enableServiceLinks"},
    {"PodSpec.setHostnameAsFQDN", "", "topologySpreadConstraints"},
    {"PodSpec.hostUsers", "", "os"},
    {"PodSecurityContext.fsGroupChangePolicy", "", "sysctls"},
    {"VolumeSource.quobyte", "", "vsphereVolume"},
    {"VolumeSource.cephfs", "CephFS", ""},
    {"VolumeSource.storageos", "StorageOS", ""},
    {"AzureDiskVolumeSource.diskURI", "DataDiskURI", ""},
    {"FCVolumeSource.wwids", "WWIDs", ""},
    {"GCEPersistentDiskVolumeSource.pdName", "PDName", ""},
    {"GlusterfsVolumeSource.endpoints", "EndpointsName", ""},
    {"ISCSIVolumeSource.chapAuthDiscovery", "DiscoveryCHAPAuth", ""},
    {"ISCSIVolumeSource.chapAuthSession", "SessionCHAPAuth", ""},
    {"RBDVolumeSource.monitors", "CephMonitors", ""},
    {"RBDVolumeSource.image", "RBDImage", ""},
    {"RBDVolumeSource.pool", "RBDPool", ""},
    {"RBDVolumeSource.user", "RadosUser", ""},
}};

std::string_view short_name(const Type& type) {
  return std::string_view(type.name).substr(type.name.rfind('.') + 1);
}

std::string go_name(std::string name) {
  auto end = static_cast<std::size_t>(std::ranges::find_if(name, [](char c) { return c < 'a'; }) - name.begin());
  if (std::ranges::find(kInitialisms, name.substr(0, end)) == kInitialisms.end()) end = 1;
  for (std::size_t i = 0; i < end; ++i) name[i] = static_cast<char>(name[i] - 'a' + 'A');
  return name;
}

std::string go_type(const Field& field) {
  if (field.alias == "v1.ResourceList") return field.alias;
  std::string shape = field.shape == Shape::kList ? "[]" : field.shape == Shape::kMap ? "map[string]" : "";
  if (field.is_pointer) shape = "*";
  if (field.alias == "v1.UID") return shape + "types.UID";
  if (!field.alias.empty()) return shape + field.alias;
  switch (field.scalar) {
    case Scalar::kNone:
      return shape + "v1." + std::string(short_name(*field.type));
    case Scalar::kInt32:
      return shape + "int32";
    case Scalar::kInt64:
      return shape + "int64";
    case Scalar::kBool:
      return shape + "bool";
    case Scalar::kQuantity:
      return shape + "resource.Quantity";
    case Scalar::kIntOrString:
      return shape + "intstr.IntOrString";
    case Scalar::kTime:
      return shape + "v1.Time";
    case Scalar::kRaw:
      return shape + "v1.FieldsV1";
    default:
      return shape + "string";
  }
}

struct GoField {
  std::string label;  // "FSGroup:(*int64)"
  const Field* field;
};
using GoTypes = std::map<const Type*, std::vector<GoField>>;

// Adds the type, and those of its fields.
void add_type(const Type& type, GoTypes& types) {
  if (!types.try_emplace(&type).second) return;
  std::vector<GoField> fields;
  for (const auto& field : type.fields) {
    std::string name = field.is_inline ? std::string(short_name(*field.type)) : go_name(field.name);
    fields.push_back({std::move(name), &field});
    if (field.type) add_type(*field.type, types);
  }
  const auto position = [&](std::string_view name) {
    return std::ranges::find(fields, name, [](const GoField& each) { return std::string_view(each.field->name); });
  };
  for (const auto& exception : kExceptions) {
    std::size_t dot = exception.field.find('.');
    if (exception.field.substr(0, dot) != short_name(type)) continue;
    auto from = position(exception.field.substr(dot + 1));
    if (!exception.go_name.empty()) from->label = exception.go_name;
    if (exception.after.empty()) continue;
    auto to = position(exception.after) + 1;
    to <= from ? std::rotate(to, from, from + 1) : std::rotate(from, from + 1, to);
  }
  for (auto& field : fields) field.label += ":(" + go_type(*field.field) + ")";
  types[&type] = std::move(fields);
}

const Type& template_type() {
  static const Type& type = *Schema::builtin().find_type("core/v1.PodTemplateSpec");
  return type;
}

const GoTypes& go_types() {
  static const GoTypes types = [] {
    GoTypes result;
    add_type(template_type(), result);
    return result;
  }();
  return types;
}

class Printer {
 public:
  std::string print(const json& pod_template) {
    text_ = "(v1.PodTemplateSpec)";
    print_struct(template_type(), pod_template);
    return std::move(text_);
  }

 private:
  void print_struct(const Type& type, const json& value) {
    char separator = '{';
    for (const auto& [label, field] : go_types().at(&type)) {
      text_ += separator;
      text_ += label;
      separator = ' ';
      if (field->is_inline) {
        print_struct(*field->type, value);
        continue;
      }
      auto member = value.find(field->name);
      print_field(*field, member == value.end() ? kAbsent : *member);
    }
    text_ += '}';
  }

  void print_field(const Field& field, const json& value) {
    if (field.shape == Shape::kOne && !(field.is_pointer && value.is_null())) return print_value(field, value);
    if (value.empty()) {  // null too: protobuf, which the controllers read, does not distinguish them
      text_ += "<nil>";
      return;
    }
    text_ += field.shape == Shape::kMap ? "map[" : "[";
    const char* separator = "";
    for (const auto& [key, item] : value.items()) {
      text_ += separator;
      separator = " ";
      if (field.shape == Shape::kMap) text_ += key + ":";
      print_value(field, item);
    }
    text_ += ']';
  }

  void print_value(const Field& field, const json& value) {
    switch (field.scalar) {
      case Scalar::kNone:
        return print_struct(*field.type, value);
      case Scalar::kInt32:
      case Scalar::kInt64:
        text_ += value.is_null() ? "0" : value.dump();
        return;
      case Scalar::kBool:
        text_ += value == true ? "true" : "false";
        return;
      case Scalar::kQuantity:
        return print_quantity(
            api::parse_quantity(value.is_string() ? value.get<std::string>() : "0").value_or(Quantity()));
      case Scalar::kIntOrString:
        return print_int_or_string(value);
      case Scalar::kTime:  // only in the metadata, where the server does not set it in a template
        text_ += "{Time:(time.Time){wall:(uint64)0 ext:(int64)0 loc:(*time.Location)<nil>}}";
        return;
      default:
        if (value.is_string()) text_ += value.get_ref<const std::string&>();
    }
  }

  void print_int_or_string(const json& value) {
    const bool is_text = value.is_string();
    text_ += fmt::format("{{Type:(intstr.Type){} IntVal:(int32){} StrVal:(string){}}}", is_text ? 1 : 0,
                         value.is_number() ? value.dump() : "0", is_text ? value.get<std::string>() : "");
  }

  // An amount as Kubernetes parses it from its canonical text: a number with a scale, or, if that could be too large
  // for 64 bits, all digits down to the ninth after the point. It keeps the text if that is easily seen to be
  // canonical.
  void print_quantity(const Quantity& quantity) {
    const std::string text = quantity.text();
    const std::size_t end = std::min(text.find_first_not_of("-0123456789"), text.size());
    const std::size_t digits = end - (text.starts_with('-') ? 1 : 0);
    const char unit = text[end] == '\0' ? ' ' : text[end] == 'K' ? 'k' : text[end];
    const auto power = static_cast<int>(std::string_view("num kMGTPE").find(unit)) - 3;
    std::string value = text.substr(0, end), scale = std::to_string(3 * power), large = "<nil>", kept = text;
    const char* format = "DecimalSI";
    bool is_large = digits > 18;
    if (text.ends_with('i')) {
      format = "BinarySI";
      is_large = digits + 3 * static_cast<std::size_t>(power) > 14;
      if ((quantity.value() >> (10 * power)) % 8 == 0) kept.clear();
      value = std::to_string(quantity.value());
      scale = "0";
    } else if (unit == 'e') {
      format = "DecimalExponent";
      scale = text.substr(end + 1);
    }
    if (is_large) {
      const auto nano = static_cast<unsigned __int128>(quantity.nano());
      large = fmt::format("{{unscaled:(big.Int){{neg:(bool)false abs:(big.nat)[{} {}]}} scale:(inf.Scale)9}}",
                          static_cast<std::uint64_t>(nano), static_cast<std::uint64_t>(nano >> 64));
      value = scale = "0";
      kept.clear();
    }
    text_ += fmt::format(
        "{{i:(resource.int64Amount){{value:(int64){} scale:(resource.Scale){}}} "
        "d:(resource.infDecAmount){{Dec:(*inf.Dec){}}} s:(string){} Format:(resource.Format){}}}",
        value, scale, large, kept, format);
  }

  static inline const json kAbsent;
  std::string text_;
};

std::string hash_letters(std::uint32_t sum) {
  std::string result;
  for (char digit : std::to_string(sum)) {
    result += api::kSuffixAlphabet[static_cast<unsigned char>(digit) % api::kSuffixAlphabet.size()];
  }
  return result;
}

}  // namespace

std::string template_hash(const std::string& pod_template, std::optional<std::int64_t> collision_count) {
  std::string text = Printer().print(api::parse_document(pod_template));
  if (collision_count) {
    for (int i = 0; i < 8; ++i) text += static_cast<char>(static_cast<std::uint64_t>(*collision_count) >> (8 * i));
  }
  std::uint32_t sum = 2166136261u;  // FNV-1a
  for (char c : text) sum = (sum ^ static_cast<unsigned char>(c)) * 16777619u;
  return hash_letters(sum);
}

std::string revision_hash(const std::string& data, std::int64_t collision_count) {
  std::uint32_t sum = 2166136261u;  // FNV-1
  for (char c : data + std::to_string(collision_count)) {
    // Go's JSON encoder escapes these characters.
    bool is_escaped = c == '<' || c == '>' || c == '&';
    for (char byte : is_escaped ? fmt::format("\\u{:04x}", int(c)) : std::string(1, c)) {
      sum = (sum * 16777619u) ^ static_cast<unsigned char>(byte);
    }
  }
  return hash_letters(sum);
}

}  // namespace kubeloop::controller_manager
