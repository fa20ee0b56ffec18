// The strategy of APIServices, and their rules that the schema cannot express. Source:
// k8s.io/kube-aggregator/pkg/apis/apiregistration/validation.
#include <fmt/format.h>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/api/time.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

// An APIService without a service is available from the moment of its creation.
void prepare_api_service(Json& service) {
  if (!member(member(service, "spec"), "service").is_null()) return;
  Json available = available_condition("", "", WallTime());
  available["lastTransitionTime"] = member(member(service, "metadata"), "creationTimestamp");
  service["status"]["conditions"].push_back(std::move(available));
}

}  // namespace

// The name is made of version and group. Only the core group, which has no name, may be left out.
void check_api_service_name(const api::FieldValue& service, api::Findings& findings) {
  const Json& spec = member(*service.value, "spec");
  const auto& group = text_at(spec, "group");
  const auto& version = text_at(spec, "version");
  const auto wanted = version + "." + group;
  for (const std::string key : {"generateName", "name"}) {
    const auto& name = text_at(member(*service.value, "metadata"), key);
    // The checks of the metadata report a name that is missing or cannot be part of a path.
    if (name.empty() || name == wanted || !api::check_path_segment(name).empty()) continue;
    auto why = fmt::format("must be `spec.version+\".\"+spec.group`: {}", api::go_quoted(wanted));
    findings.errors.push_back(field::invalid("metadata." + key, name, why));
  }
  if (!group.empty()) {
    add_errors(findings.errors, "spec.group", group, api::check_dns1123_subdomain(group));
  } else if (version != "v1") {
    findings.errors.push_back(
        field::required("spec.group", "only v1 may have an empty group and it better be legacy kube"));
  }
}

void check_local_certificates(const api::FieldValue& bundle, api::Findings& findings) {
  if (!bundle.value->is_string() || !member(member(bundle.object(), "spec"), "service").is_null()) return;
  auto bytes = crypto::base64_decode(bundle.value->get_ref<const std::string&>());
  if (!bytes || bytes->empty()) return;
  findings.errors.push_back(field::invalid(bundle.path(), fmt::format("{} bytes", bytes->size()),
                                           "local APIServices may not have a caBundle"));
}

const Strategy& api_service_strategy() {
  static const Strategy kStrategy{
      .resource = "apiservices.apiregistration.k8s.io",
      .check_name = [](std::string_view name) { return api::check_path_segment(name); },
      .has_core_finalizers = false,
      .rechecks_metadata = true,
      .prepare_for_create = prepare_api_service,
      .prepare_for_status_update = keep_metadata,
      .needs_revision = true,
  };
  return kStrategy;
}

Json available_condition(const std::string& why, const std::string& message, WallTime now) {
  Json condition{{"type", "Available"}, {"status", why.empty() ? "True" : "False"}};
  condition["lastTransitionTime"] = api::format_time(now);
  condition["reason"] = why.empty() ? "Local" : why;
  condition["message"] = why.empty() ? "Local APIServices are always available" : message;
  return condition;
}

}  // namespace kubeloop::apiserver
