// Walks each object along two schemas: that of the newest release, and the one that has to hold it.
#include "apiserver/system/newer_fields.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/hub/feature_gates.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/base/printable.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kMostNamedLosses = 5;

// A status is reported again, except for the devices that a ResourceClaim was once given.
bool is_written_again(std::string_view kind, std::string_view path) {
  if (kind == "ResourceClaim") return path == "status.allocation.allocationTimestamp";
  return path == "status";
}

struct LostFieldSearch {
  std::string kind;

  // These return the path of the first field that would be lost, or "".
  std::string in_struct(const nlohmann::json& value, const api::Type& newer, const api::Type& older,
                        const std::string& prefix) const {
    if (!value.is_object()) return "";
    for (const auto& member : value.items()) {
      const api::Field* field = newer.find(member.key());
      std::string path = prefix + member.key();
      if (field == nullptr || field->is_disabled || is_written_again(kind, path)) continue;
      if (member.value().is_null() || member.value() == field->default_value) continue;
      const api::Field* kept = older.find(member.key());
      if (kept == nullptr || kept->is_disabled) return path;
      if (std::string lost = in_field(member.value(), *field, *kept, path); !lost.empty()) return lost;
    }
    return "";
  }

  std::string in_field(const nlohmann::json& value, const api::Field& newer, const api::Field& older,
                       const std::string& path) const {
    if (newer.type == nullptr || older.type == nullptr) return "";
    if (newer.shape == api::Shape::kOne) return in_struct(value, *newer.type, *older.type, path + ".");
    for (const auto& item : value.items()) {
      std::string lost = in_struct(item.value(), *newer.type, *older.type, fmt::format("{}[{}].", path, item.key()));
      if (!lost.empty()) return lost;
    }
    return "";
  }
};

const api::KindInfo* served_kind_of(const api::Schema& schema, const nlohmann::json& object) {
  const std::string& version = api::text_at(object, "apiVersion");
  const auto slash = version.find('/');
  const auto* kind = schema.find_kind(slash == std::string::npos ? "" : version.substr(0, slash),
                                      version.substr(slash + 1), api::text_at(object, "kind"));
  return kind != nullptr && kind->is_served && kind->type != nullptr ? kind : nullptr;
}

// "spec.devices[0].taints of the ResourceSlice gpus"; "" if the object stays whole.
std::string describe_lost_part(const nlohmann::json& object, const api::Schema& older) {
  const api::KindInfo* kind = served_kind_of(api::Schema::newest(), object);
  if (kind == nullptr) return "";
  const nlohmann::json& metadata = api::member_of(object, "metadata");
  const std::string& namespace_ = api::text_at(metadata, "namespace");
  std::string name = fmt::format("the {} {}{}{}", kind->kind, namespace_, namespace_.empty() ? "" : "/",
                                 api::text_at(metadata, "name"));
  const api::KindInfo* kept = served_kind_of(older, object);
  if (kept == nullptr) return name;
  const std::string field = LostFieldSearch{kind->kind}.in_struct(object, *kind->type, *kept->type, "");
  return field.empty() ? "" : fmt::format("{} of {}", field, name);
}

}  // namespace

Result<void> check_objects_fit(const std::vector<api::ObjectPtr>& objects, KubernetesRelease release,
                               std::string_view feature_gates) {
  Result<api::SchemaPtr> schema = api::Schema::of(release);
  if (!feature_gates.empty()) schema = schema_with_flags({.feature_gates = feature_gates, .release = release});
  if (!schema) return failure(schema.error());
  std::vector<std::string> named;
  std::size_t others = 0;
  for (const auto& object : objects) {
    const auto document = nlohmann::json::parse(object->stored()->json, nullptr, false);
    const std::string lost = document.is_object() ? describe_lost_part(document, **schema) : "";
    if (lost.empty()) continue;
    if (named.size() < kMostNamedLosses) {
      named.push_back(printable_line(lost));
    } else {
      ++others;
    }
  }
  if (named.empty()) return {};
  if (others > 0) named.push_back(fmt::format("and data of {} more", others));
  return failure(409, kWouldLoseData,
                 fmt::format("Kubernetes {} would lose {}", release.text(), fmt::join(named, ", ")));
}

}  // namespace kubeloop::apiserver
