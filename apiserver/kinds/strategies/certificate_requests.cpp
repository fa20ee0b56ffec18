// The strategies of CertificateSigningRequests. The hub notes who has sent a request, which then never changes. Only
// the subresource `approval` can approve or deny it, and only `status` can set the certificate. Source:
// k8s.io/kubernetes/pkg/registry/certificates and pkg/apis/certificates/validation.
#include <fmt/format.h>

#include <map>

#include "apiserver/kinds/strategies/conditions.hpp"
#include "apiserver/kinds/strategies/kinds.hpp"
#include "apiserver/request/request_context.hpp"
#include "libs/api/time.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

void note_requester(Json& spec, const User& requester) {
  for (const char* name : {"username", "uid", "groups", "extra"}) spec.erase(name);
  spec["username"] = requester.name;
  if (!requester.uid.empty()) spec["uid"] = requester.uid;
  if (!requester.groups.empty()) spec["groups"] = requester.groups;
  if (!requester.extra.empty()) spec["extra"] = requester.extra;
}

// Fills in the times of the conditions that the client has left out.
void note_condition_times(Json& status, const Json& before, const std::string& now) {
  auto conditions = status.find("conditions");
  if (conditions == status.end() || !conditions->is_array()) return;
  std::map<std::string_view, const Json*> earlier;  // by type
  for (const Json& one : member(before, "conditions")) earlier.emplace(text_at(one, "type"), &one);
  for (Json& one : *conditions) {
    if (text_at(one, "lastUpdateTime").empty()) one["lastUpdateTime"] = now;
    if (!text_at(one, "lastTransitionTime").empty()) continue;
    auto found = earlier.find(text_at(one, "type"));
    const bool is_same = found != earlier.end() && text_at(*found->second, "status") == text_at(one, "status");
    const auto since = is_same ? text_at(*found->second, "lastTransitionTime") : std::string();
    one["lastTransitionTime"] = since.empty() ? now : since;
  }
}

void note_certificate_writer(Json& request, const Json* old, const User& writer, WallTime now) {
  if (old == nullptr) {
    note_requester(request["spec"], writer);
  } else if (request["status"].is_object()) {
    note_condition_times(request["status"], member(*old, "status"), api::format_time(now));
  }
}

void keep_spec(Json& request, const Json& old) {
  take_member(request, old, "spec");
}

// A write of the status keeps these conditions as they are. Validation refuses to add or remove them.
void keep_decision(Json& request, const Json& old) {
  for (const char* type : {"Approved", "Denied"}) {
    const Json& before = find_condition(member(old, "status"), type);
    auto conditions = request["status"].find("conditions");
    if (before.is_null() || conditions == request["status"].end()) continue;
    for (Json& one : *conditions) {
      if (text_at(one, "type") == type) one = Json(before);
    }
  }
}

void keep_certificate(Json& request, const Json& old) {
  take_member(request["status"], member(old, "status"), "certificate");
}

// Refuses to remove a final condition and, unless `may_decide`, to approve or deny the request.
void check_decision(const Json& request, const Json& old, bool may_decide, FieldErrors& errors) {
  auto has = [](const Json& object, const char* type) {
    return !find_condition(member(object, "status"), type).is_null();
  };
  auto refuse = [&](const char* verb, const char* type) {
    errors.push_back(field::forbidden("status.conditions",
                                      fmt::format("updates may not {} a condition of type \"{}\"", verb, type)));
  };
  for (const char* type : {"Approved", "Denied", "Failed"}) {
    if (has(old, type) && !has(request, type)) refuse("remove", type);
  }
  for (const char* type : {"Approved", "Denied"}) {
    if (!may_decide && !has(old, type) && has(request, type)) refuse("add", type);
  }
}

void validate_request_status(const Json& request, const Json& old, FieldErrors& errors) {
  check_decision(request, old, false, errors);
  const auto& before = text_at(member(old, "status"), "certificate");
  if (before.empty() || before == text_at(member(request, "status"), "certificate")) return;
  errors.push_back(field::forbidden("status.certificate", "updates may not modify existing certificate content"));
}

void validate_approval(const Json& request, const Json& old, FieldErrors& errors) {
  check_decision(request, old, true, errors);
}

constexpr Strategy kCertificateRequests{
    .resource = "certificatesigningrequests.certificates.k8s.io",
    .check_name = [](std::string_view name) { return api::check_path_segment(name); },
    .rechecks_metadata = true,
    .note_writer = note_certificate_writer,
    .prepare_for_update = keep_spec,
    .prepare_for_status_update = keep_decision,
    .validate_status_update = validate_request_status,
};

}  // namespace

const Strategy& certificate_request_strategy() {
  return kCertificateRequests;
}

const Strategy& approval_strategy() {
  static const Strategy kStrategy = [] {
    Strategy strategy = kCertificateRequests;
    strategy.prepare_for_status_update = keep_certificate;
    strategy.validate_status_update = validate_approval;
    return strategy;
  }();
  return kStrategy;
}

}  // namespace kubeloop::apiserver
