// Makes the headers of objects, reads the fields that field selectors can name, and encodes headers for the store.
#include "apiserver/storage/object_header.hpp"

#include <nlohmann/json.hpp>

#include <limits>
#include <vector>

#include "apiserver/kinds/strategies/strategy.hpp"

namespace kubeloop::apiserver {
namespace {

std::string as_text(const Json& value) {
  if (value.is_string()) return value.get<std::string>();
  if (value.is_boolean()) return value.get<bool>() ? "true" : "false";
  if (value.is_number()) return value.dump();
  if (value.is_array()) {
    // The elements are plain values, or objects with a single member such as {ip: ...} in status.podIPs.
    std::string out;
    for (const auto& one : value) {
      if (!out.empty()) out += ',';
      out += one.is_object() && !one.empty() ? as_text(one.begin().value()) : as_text(one);
    }
    return out;
  }
  return "";
}

std::string zero_of(const api::Field* field) {
  if (!field || field->shape != api::Shape::kOne) return "";
  switch (field->scalar) {
    case api::Scalar::kBool:
      return "false";
    case api::Scalar::kInt32:
    case api::Scalar::kInt64:
      return "0";
    default:
      return "";
  }
}

}  // namespace

std::string field_text(const api::KindInfo& kind, const Json& object, std::string_view path) {
  // For events, "source" is source.component, else reportingComponent. Source: EventStrategy's ToSelectableFields.
  if (!kind.custom && kind.plural == "events" && path == "source") {
    auto component = text_at(member(object, "source"), "component");
    return component.empty() ? text_at(object, "reportingComponent") : component;
  }
  // Jobs are selected by a name that differs from the field's. Source: JobToSelectableFields.
  if (kind.full_name == "jobs.batch" && path == "status.successful") path = "status.succeeded";
  const Json* at = &object;
  const api::Type* type = kind.custom ? nullptr : kind.type;
  const api::Field* field = nullptr;
  while (!path.empty()) {
    auto dot = path.find('.');
    auto name = path.substr(0, dot);
    path = dot == std::string_view::npos ? std::string_view() : path.substr(dot + 1);
    field = type ? type->find(name) : nullptr;
    type = field ? field->type : nullptr;
    at = &member(*at, name);
  }
  return at->is_null() ? zero_of(field) : as_text(*at);
}

std::shared_ptr<const Header> make_header(const api::KindInfo& kind, const Json& object) {
  auto out = std::make_shared<Header>();
  Header& header = *out;
  const auto& metadata = member(object, "metadata");
  header.resource = kind.group_resource();
  header.namespace_ = text_at(metadata, "namespace");
  header.name = text_at(metadata, "name");
  header.uid = text_at(metadata, "uid");
  std::vector<PackedPairs::Pair> labels;
  if (const auto* all = member(metadata, "labels").get_ptr<const Json::object_t*>()) {
    for (const auto& [key, value] : *all) {
      if (value.is_string()) labels.emplace_back(key, value.get_ref<const std::string&>());
    }
  }
  header.labels = PackedPairs(std::move(labels));
  std::vector<std::string> values;
  values.reserve(kind.selectable_fields.size());
  std::vector<PackedPairs::Pair> fields;
  fields.reserve(kind.selectable_fields.size());
  for (const auto& path : kind.selectable_fields) {
    fields.emplace_back(path, values.emplace_back(field_text(kind, object, path)));
  }
  header.fields = PackedPairs(std::move(fields));
  return out;
}

std::string header_field(const Header& header, std::string_view path) {
  if (path == "metadata.name") return header.name;
  if (path == "metadata.namespace") return header.namespace_;
  return std::string(header.fields.find(path).value_or(""));
}

constexpr char kVersion = 1;

std::string encode_header(const Header& header, const api::StoredText& text) {
  std::string out(1, kVersion);
  for (const std::string* part : {&header.resource, &header.namespace_, &header.name, &header.uid}) pack(out, *part);
  for (const PackedPairs* pairs : {&header.labels, &header.fields}) {
    pack(out, std::uint64_t{pairs->size()});
    out += pairs->bytes();
  }
  pack(out, std::uint64_t{text.revision_at});
  pack(out, std::uint64_t{text.metadata_at});
  return out;
}

std::optional<StoredHeader> decode_header(std::string_view bytes) {
  if (bytes.empty() || bytes.front() != kVersion) return std::nullopt;
  Unpacker reader(bytes.substr(1));
  StoredHeader out;
  Header& header = out.header;
  for (std::string* part : {&header.resource, &header.namespace_, &header.name, &header.uid}) *part = reader.text();
  for (PackedPairs* pairs : {&header.labels, &header.fields}) {
    auto count = reader.number();
    *pairs = PackedPairs(reader, count);
  }
  auto revision_at = reader.number();
  auto metadata_at = reader.number();
  constexpr auto kMax = std::numeric_limits<std::uint32_t>::max();
  if (!reader.is_good() || !reader.rest().empty() || revision_at > kMax || metadata_at > kMax) return std::nullopt;
  out.revision_at = static_cast<std::uint32_t>(revision_at);
  out.metadata_at = static_cast<std::uint32_t>(metadata_at);
  return out;
}

}  // namespace kubeloop::apiserver
