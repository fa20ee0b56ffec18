// Implements AdmissionAttributes, and the parts of the plugins' interface that are not inline.
#include <algorithm>

#include "apiserver/admission/chain.hpp"
#include "apiserver/audit/auditor.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {

std::string_view operation_name(Operation operation) {
  constexpr std::string_view kNames[] = {"CREATE", "UPDATE", "DELETE", "CONNECT"};
  return kNames[static_cast<std::size_t>(operation)];
}

std::string AdmissionAttributes::shown_name() const {
  if (!name.empty()) return name;
  if (object) {
    const auto& metadata = object->find("metadata");
    if (metadata != object->end()) {
      for (const char* field : {"name", "generateName"}) {
        auto it = metadata->find(field);
        if (it != metadata->end() && it->is_string() && *it != "") return it->get<std::string>();
      }
    }
  }
  return "Unknown";
}

Status AdmissionAttributes::forbidden(std::string_view message) const {
  return api::forbidden(kind->group_resource(), shown_name(), message);
}

void AdmissionAttributes::warn(std::string text) const {
  constexpr std::size_t kMaxWarnings = 1000;  // more than fit into a response
  auto& warnings = request->warnings;
  if (text.empty() || warnings.size() >= kMaxWarnings || std::ranges::count(warnings, text) > 0) return;
  if (std::ranges::any_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7f; })) return;
  warnings.push_back(std::move(text));
}

void AdmissionAttributes::annotate(std::string key, std::string value) const {
  if (is_audited()) request->audited->annotate(std::move(key), std::move(value), AuditLevel::kMetadata);
}

AdmissionContext::AdmissionContext(HubState& state)
    : hub(state), objects(state.objects), rng(state.names), options(state.options) {}

awaitable<Result<void>> AdmissionPlugin::validate_waiting(HubPtr, const AdmissionAttributes*) const {
  co_return Result<void>();
}

AdmissionAttributes attributes_of(RequestContext& ctx, const Endpoint& endpoint, Operation operation) {
  AdmissionAttributes attributes;
  attributes.operation = operation;
  attributes.kind = endpoint.stored;
  attributes.requested = endpoint.kind;
  attributes.user = &ctx.user;
  attributes.is_dry_run = ctx.is_dry_run();
  attributes.is_internal = ctx.request.method.empty();
  attributes.request = &ctx;
  return attributes;
}

AdmissionAttributes attributes_of_action(RequestContext& ctx, const Endpoint& endpoint, const char* subresource,
                                         const std::string& name, nlohmann::json& body) {
  auto attributes = attributes_of(ctx, endpoint, Operation::kCreate);
  if (ctx.info.resource == "bindings") attributes.requested = ctx.schema->find_kind("", "v1", "Binding");
  attributes.subresource = subresource;
  attributes.namespace_ = ctx.info.namespace_;
  attributes.name = name;
  attributes.object = &body;
  if (text_at(member(body, "metadata"), "namespace").empty()) body["metadata"]["namespace"] = ctx.info.namespace_;
  return attributes;
}

}  // namespace kubeloop::apiserver
