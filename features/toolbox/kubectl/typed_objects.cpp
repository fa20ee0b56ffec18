// Gives objects the form that they have after a way through Kubernetes' Go structs, by the schema of their kind.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/codec/json.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

const api::KindInfo* built_in_kind_of(const Target& target) {
  return api::Schema::newest().find_kind(target.kind.group, target.kind.version, target.kind.name);
}

// What Go writes for a field without a value. Nothing if it omits the field.
std::optional<Json> go_zero_value(const api::Field& field) {
  using enum api::Scalar;
  if (field.is_omitted_when_zero) return std::nullopt;
  const bool is_nil = field.is_pointer || field.shape != api::Shape::kOne;
  if (!is_nil && field.scalar == kNone) return Json::object();
  if (!is_nil && field.scalar == kIntOrString) return Json(0);
  if (!is_nil && field.scalar == kQuantity) return Json("0");
  if (!is_nil && field.scalar == kTime) return Json();
  if (field.is_omitted_when_empty) return std::nullopt;
  if (is_nil) return Json();
  if (field.scalar == kString) return Json("");
  if (field.scalar == kBool) return Json(false);
  return field.scalar == kInt32 || field.scalar == kInt64 ? Json(0) : Json();
}

void add_go_zero_values(const api::Type& type, Json& value) {
  if (!value.is_object() || type.is_either) return;
  for (const auto& field : type.fields) {
    if (field.is_inline) {
      add_go_zero_values(*field.type, value);
      continue;
    }
    if (!value.contains(field.name)) {
      auto zero = go_zero_value(field);
      if (!zero) continue;
      value[field.name] = std::move(*zero);
    }
    if (!field.type) continue;
    if (field.shape == api::Shape::kOne) {
      add_go_zero_values(*field.type, value[field.name]);
    } else {
      for (Json& item : value[field.name]) add_go_zero_values(*field.type, item);
    }
  }
}

void add_struct_field_names(const api::Type& type, Words& names) {
  for (const auto& field : type.fields) {
    if (field.is_inline) {
      add_struct_field_names(*field.type, names);
    } else if (std::ranges::count(names, field.name) == 0) {
      names.push_back(field.name);
    }
  }
}

// `type` is that of the value or, for a list, of its items. Null: the keys are sorted.
std::string json_in_struct_order(const Json& value, const api::Type* type, const std::string& indent) {
  if (!value.is_structured() || value.empty()) return json_text(value);
  const std::string inner = indent + "    ";
  Words lines, names;
  if (value.is_array()) {
    for (const Json& item : value) lines.push_back(inner + json_in_struct_order(item, type, inner));
    return fmt::format("[\n{}\n{}]", fmt::join(lines, ",\n"), indent);
  }
  if (indent.empty()) names = {"kind", "apiVersion"};
  if (type) {
    add_struct_field_names(*type, names);
  } else {
    for (const auto& member : value.items()) names.push_back(member.key());
  }
  for (const auto& name : names) {
    if (!value.contains(name)) continue;
    const auto* field = type ? type->find(name) : nullptr;
    const auto* below = field && field->shape != api::Shape::kMap ? field->type : nullptr;
    lines.push_back(fmt::format("{}{}: {}", inner, json_text(name), json_in_struct_order(value[name], below, inner)));
  }
  return fmt::format("{{\n{}\n{}}}", fmt::join(lines, ",\n"), indent);
}

}  // namespace

Json as_typed(const Target& target) {
  const auto* known = built_in_kind_of(target);
  if (!known) {
    give_up(fmt::format(R"(no kind "{}" is registered for version "{}" in scheme)", target.kind.name,
                        target.kind.api_version()));
  }
  auto decoded = api::decode_document(api::Schema::newest(), *known, target.manifest);
  if (!decoded) give_up(decoded.error().message());
  add_go_zero_values(*known->type, decoded->object);
  return std::move(decoded->object);
}

Json as_generated(const Invocation& run, Target target) {
  target.manifest = as_typed(target);
  if (!run.flags.is_on("save-config")) return std::move(target.manifest);
  const std::string text = json_in_struct_order(target.manifest, built_in_kind_of(target)->type, "");
  target.manifest["metadata"]["annotations"][kLastApplied] = nlohmann::ordered_json::parse(text).dump() + "\n";
  return std::move(target.manifest);
}

void report_object(Invocation& run, const Target& target, const Json& object, const std::string& what) {
  if (run.flags.value("output") == "yaml" && std::exchange(run.has_reported, true)) run.shell.print("---\n");
  run.report(target, object, what);
}

void report_typed(Invocation& run, const Target& target, const Json& object, const std::string& what) {
  const auto* known = built_in_kind_of(target);
  if (!known || run.flags.value("output") != "json") return report_object(run, target, object, what);
  Json shown = object;
  if (!run.flags.is_on("show-managed-fields")) shown["metadata"].erase("managedFields");
  run.shell.print(json_in_struct_order(shown, known->type, "") + "\n");
}

}  // namespace kubeloop::kubelet_sim::kubectl
