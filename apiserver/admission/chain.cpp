// Lists the admission plugins in the order in which they run, and runs them for each write.
#include "apiserver/admission/chain.hpp"

#include <algorithm>

#include "apiserver/admission/admin_access.hpp"
#include "apiserver/authorization/authorizer.hpp"
#include "libs/api/status.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {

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

namespace {

// In running order. Made once, because the plugins have no state.
const std::vector<std::unique_ptr<AdmissionPlugin>>& admission_plugins() {
  static const auto kPlugins = [] {
    std::vector<std::unique_ptr<AdmissionPlugin>> out;
    out.push_back(make_namespace_lifecycle());
    out.push_back(make_limit_ranger());
    out.push_back(make_claim_limits());
    out.push_back(make_service_account());
    out.push_back(make_node_restriction());
    out.push_back(make_taint_nodes_by_condition());
    out.push_back(make_priority());
    out.push_back(make_default_toleration_seconds());
    out.push_back(make_default_storage_class());
    out.push_back(make_storage_object_in_use_protection());
    out.push_back(make_persistent_volume_claim_resize());
    out.push_back(make_runtime_class());
    out.push_back(make_certificate_approval());
    out.push_back(make_certificate_signing());
    out.push_back(make_certificate_subject_restriction());
    out.push_back(make_pod_topology_labels());
    out.push_back(make_pod_security());
    out.push_back(make_resource_quota());
    return out;
  }();
  return kPlugins;
}

struct Mutation {
  const AdmissionPlugin* plugin;
  std::string stage;
};

// The plugins that may change an object, with the names of their stages in the flow log.
const std::vector<Mutation>& mutations() {
  static const auto kMutations = [] {
    std::vector<Mutation> out;
    for (const auto& plugin : admission_plugins()) {
      if (plugin->may_mutate()) out.push_back({plugin.get(), "mutating-admission/" + std::string(plugin->name())});
    }
    return out;
  }();
  return kMutations;
}

bool is_plugin_disabled(const HubPtr& hub, const AdmissionPlugin& plugin) {
  return std::ranges::count(hub->options.disabled_admission_plugins, plugin.name()) > 0;
}

Result<void> run_mutating_plugins(const HubPtr& hub, const RequestPtr& ctx, AdmissionAttributes& attributes) {
  AdmissionContext context(hub->objects, hub->names, hub->options);
  for (const auto& [plugin, stage] : mutations()) {
    if (is_plugin_disabled(hub, *plugin)) continue;
    StageTimer timer(hub->flow, *ctx, stage.c_str());
    if (auto ok = plugin->mutate(attributes, context); !ok) return ok;
  }
  return {};
}

// A controller makes the service account `default` a moment after its namespace. Like Kubernetes, a pod that comes
// sooner waits for it: ten looks in all.
awaitable<void> wait_for_default_account(HubPtr hub, const AdmissionAttributes* attributes) {
  constexpr int kMostPauses = 9;
  constexpr Duration kPause = std::chrono::milliseconds(150);
  if (std::ranges::count(hub->options.disabled_admission_plugins, "ServiceAccount") > 0) co_return;
  for (int pauses = 0; pauses < kMostPauses && lacks_default_account(*attributes, hub->objects); ++pauses) {
    co_await sleep_for(hub->env, kPause);
  }
}

Result<void> run_validating_plugins(const HubPtr& hub, const AdmissionAttributes& attributes,
                                    std::vector<NeededRight>& needed) {
  AdmissionContext context(hub->objects, hub->names, hub->options);
  context.needed_rights = &needed;
  if (auto ok = check_admin_access(attributes, hub->objects); !ok) return ok;
  check_escalation(attributes, hub->serving.authorizer->policy(), needed);
  for (const auto& plugin : admission_plugins()) {
    if (is_plugin_disabled(hub, *plugin)) continue;
    if (auto ok = plugin->validate(attributes, context); !ok) return ok;
  }
  return {};
}

}  // namespace

std::string disable_admission_plugins(HubOptions& options, const std::string& names) {
  for (const auto name : split(names, ',')) {
    if (std::ranges::count(admission_plugins(), name, &AdmissionPlugin::name) == 0) {
      return "\"" + std::string(name) + "\" is not an admission plugin";
    }
    options.disabled_admission_plugins.emplace_back(name);
  }
  return "";
}

awaitable<Result<void>> run_mutating_admission(HubPtr hub, RequestPtr ctx, AdmissionAttributes* attributes) {
  if (lacks_default_account(*attributes, hub->objects)) co_await wait_for_default_account(hub, attributes);
  auto outcome = run_mutating_plugins(hub, ctx, *attributes);
  for (std::size_t i = 0; outcome && i < hub->options.waiting_admission.size(); ++i) {
    StageTimer timer(hub->flow, *ctx, "mutating-admission/waiting");
    outcome = co_await hub->options.waiting_admission[i]->mutate(attributes);
  }
  co_return outcome;
}

awaitable<Result<void>> run_validating_admission(HubPtr hub, RequestPtr ctx, const AdmissionAttributes* attributes) {
  StageTimer timer(hub->flow, *ctx, "validating-admission");
  std::vector<NeededRight> needed;
  auto outcome = run_validating_plugins(hub, *attributes, needed);
  if (outcome && !needed.empty()) outcome = co_await hub->serving.authorizer->require(std::move(needed));
  for (std::size_t i = 0; outcome && i < hub->options.waiting_admission.size(); ++i) {
    outcome = co_await hub->options.waiting_admission[i]->validate(attributes);
  }
  co_return outcome;
}

AdmissionAttributes attributes_of_action(const RequestContext& ctx, const Endpoint& endpoint, const char* subresource,
                                         const std::string& name, nlohmann::json& body) {
  AdmissionAttributes attributes;
  attributes.operation = Operation::kCreate;
  attributes.kind = endpoint.stored;
  attributes.subresource = subresource;
  attributes.namespace_ = ctx.info.namespace_;
  attributes.name = name;
  attributes.object = &body;
  attributes.user = &ctx.user;
  attributes.is_dry_run = ctx.is_dry_run();
  return attributes;
}

}  // namespace kubeloop::apiserver
