// Reads stored APIServices, and wakes the checks of those whose Service has changed.
#include "apiserver/aggregation/remote_apis.hpp"

#include <algorithm>

#include "apiserver/kinds/strategies/conditions.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver {
namespace {

void read_remote_api(const Json& object, RemoteApi& api) {
  const Json& spec = member(object, "spec");
  const Json& service = member(spec, "service");
  api.group = text_at(spec, "group");
  api.version = text_at(spec, "version");
  api.service.namespace_ = text_at(service, "namespace");
  api.service.name = text_at(service, "name");
  api.service.port = static_cast<int>(number_at(service, "port"));
  api.tls.ca_pem = crypto::base64_decode(text_at(spec, "caBundle")).value_or("");
  api.tls.trusts_any_server = member(spec, "insecureSkipTLSVerify") == true;
  api.available = find_condition(member(object, "status"), "Available");
}

}  // namespace

void RemoteApis::apply(const Change& change) {
  const Header& header = *change.header;
  if (header.resource == "apiservices.apiregistration.k8s.io") return apply_api_service(change);
  if (apis_.empty()) return;
  const bool is_slice = header.resource == "endpointslices.discovery.k8s.io";
  if (!is_slice && header.resource != "services") return;
  for (const auto& [name, api] : apis_) {
    if (api->service.namespace_ != header.namespace_) continue;
    const auto& service = api->service.name;
    if (is_slice ? header.labels.find("kubernetes.io/service-name") == service : header.name == service) {
      api->check_due.notify();
    }
  }
}

void RemoteApis::apply_api_service(const Change& change) {
  made_from.clear();
  const std::string& name = change.header->name;
  // Most are local, and are not even decoded.
  const bool is_remote = change.kind == Change::Kind::kPut && change.object->stored()->json.contains("\"service\":") &&
                         member(change.object->document(), "spec").contains("service");
  if (is_remote) {
    auto& api = apis_[name];
    if (!api) api = std::make_shared<RemoteApi>();
    api->name = name;
    read_remote_api(change.object->document(), *api);
    api->check_due.notify();
    if (!api->is_checked) added.notify();
  } else if (const auto known = apis_.find(name); known != apis_.end()) {
    known->second->is_removed = true;
    known->second->check_due.notify();
    apis_.erase(known);
  }
}

bool is_kept_local(const HubState& hub, const RemoteApi& api) {
  const bool is_built_in = std::ranges::any_of(hub.serving.schema->kinds(), [&](const auto& kind) {
    return kind->is_served && kind->group == api.group && kind->version == api.version;
  });
  const bool is_metrics = api.group.ends_with(".metrics.k8s.io") || (is_built_in && api.group == "metrics.k8s.io");
  return is_metrics ? !is_handed_to_program(hub, api.service) : is_built_in;
}

RemoteApiPtr find_remote_api(const HubState& hub, std::string_view group, std::string_view version) {
  const auto& all = hub.remote_apis->all();
  if (all.empty()) return nullptr;
  const auto found = all.find(concatenated({version, ".", group}));
  if (found == all.end() || found->second->group != group || is_kept_local(hub, *found->second)) return nullptr;
  return found->second;
}

}  // namespace kubeloop::apiserver
