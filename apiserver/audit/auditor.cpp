// Writes audit events (audit.k8s.io/v1) as JSON text. It builds no documents, because a policy may select every
// request.
#include "apiserver/audit/auditor.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "apiserver/authorization/decision.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/ip_address.hpp"
#include "libs/api/names.hpp"
#include "libs/api/time.hpp"
#include "libs/base/metrics.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// Larger bodies and errors are left out, and the event says so.
constexpr std::size_t kMaxAuditedBody = 3u << 20, kMaxAuditedStatus = 16u << 10;
constexpr std::size_t kMaxAuditedText = 1024;  // of a user agent, and of names in a body that is not validated yet
constexpr std::size_t kUsualEventBytes = 1000;

// These functions end each value with a comma, and close_with() replaces the last one.
void put_text(std::string& out, std::string_view text) {
  api::append_name(out, text);
  out.back() = ',';
}

void close_with(std::string& out, char bracket) {
  if (out.back() == ',') out.pop_back();
  out += bracket;
  out += ',';
}

// `key` includes its quotes and colon. Empty values are left out.
void put_field(std::string& out, std::string_view key, std::string_view text) {
  if (!text.empty()) put_text(out.append(key), text);
}

void put_json(std::string& out, std::string_view key, std::string_view json) {
  if (!json.empty()) out.append(key).append(json).push_back(',');
}

void put_list(std::string& out, const std::vector<std::string>& texts) {
  out += '[';
  for (const auto& text : texts) put_text(out, text);
  close_with(out, ']');
}

void put_user(std::string& out, const User& user) {
  out += '{';
  put_field(out, R"("username":)", user.name);
  put_field(out, R"("uid":)", user.uid);
  if (!user.groups.empty()) put_list(out.append(R"("groups":)"), user.groups);
  if (!user.extra.empty()) {
    out += R"("extra":{)";
    for (const auto& [key, values] : user.extra) {
      api::append_name(out, key);
      put_list(out, values);
    }
    close_with(out, '}');
  }
  close_with(out, '}');
}

// The addresses that proxies claim, then that of the connection: only the last one can be trusted.
std::vector<std::string> source_addresses(const http::Request& request) {
  std::vector<std::string> addresses;
  for (const char* header : {"X-Forwarded-For", "X-Real-Ip"}) {
    std::string claimed(request.headers.get(header).substr(0, kMaxAuditedText));
    if (claimed.empty()) continue;
    std::erase(claimed, ' ');
    for (auto address : split(claimed, ',')) {
      if (api::parse_ip(address) && std::ranges::count(addresses, address) == 0) addresses.emplace_back(address);
    }
  }
  std::string peer = request.peer.address.substr(0, request.peer.address.rfind(':'));
  if (peer.starts_with('[')) peer = peer.substr(1, peer.size() - 2);
  if (addresses.empty() || addresses.back() != peer) addresses.push_back(std::move(peer));
  return addresses;
}

// The string or the single character at the beginning of `json`.
std::string_view first_token(std::string_view json) {
  if (json[0] != '"') return json.substr(0, 1);
  std::size_t end = 1;
  while (end < json.size() && json[end] != '"') end += json[end] == '\\' ? 2 : 1;
  return json.substr(0, end + 1);
}

// Removes white space from valid JSON, and if asked the lists "managedFields".
std::string on_one_line(std::string_view json, bool omits_managed_fields) {
  constexpr std::string_view kKey = R"("managedFields":)";
  std::string out;
  out.reserve(json.size());
  for (int omitted_depth = 0; !json.empty();) {
    const auto token = first_token(json);
    json.remove_prefix(token.size());
    const char first = token[0];
    if (omitted_depth > 0) {
      omitted_depth += (first == '[') - (first == ']');
    } else if (first == '[' && omits_managed_fields && out.ends_with(kKey) && out.rbegin()[kKey.size()] != '\\') {
      out.resize(out.size() - kKey.size());
      if (out.back() == ',') out.pop_back();
      omitted_depth = 1;
    } else if (!is_space(first) && !(first == ',' && out.ends_with('{'))) {
      out += token;
    }
  }
  return out;
}

// The message about an invalid object or patch may quote it.
bool may_quote_secret(const RequestInfo& info, int code) {
  return (info.resource == "secrets" || info.resource == "tokenreviews") && (code == 400 || code == 422 || code == 500);
}

}  // namespace

AuditedRequest::AuditedRequest(std::shared_ptr<Auditor> auditor, const AuditRule& rule, const RequestContext& ctx)
    : auditor_(std::move(auditor)), rule_(rule) {
  const Clock& clock = auditor_->clock;
  event_.reserve(kUsualEventBytes);
  head_.reserve(kUsualEventBytes);
  head_ += R"({"kind":"Event","apiVersion":"audit.k8s.io/v1",)";
  put_field(head_, R"("level":)", kAuditLevels[std::to_underlying(rule.level)]);
  put_field(head_, R"("auditID":)", ctx.audit_id);
  stage_at_ = head_.size();
  put_field(head_, R"("requestURI":)", ctx.request.target);
  put_field(head_, R"("verb":)", ctx.info.verb);
  put_user(head_.append(R"("user":)"), ctx.authenticated_user);
  put_list(head_.append(R"("sourceIPs":)"), source_addresses(ctx.request));
  put_field(head_, R"("userAgent":)", ctx.request.headers.get("User-Agent").substr(0, kMaxAuditedText));
  received_ = api::format_micro_time(clock.wall() - (clock.now() - ctx.started));
}

std::string AuditedRequest::kept_body(std::string_view json) {
  if (json.size() <= kMaxAuditedBody) return on_one_line(json, rule_.omits_managed_fields);
  is_truncated_ = true;
  return "";
}

void AuditedRequest::note_object(const nlohmann::json& object) {
  for (auto [key, text] : {std::pair("name", &name_), {"uid", &uid_}, {"resourceVersion", &revision_}}) {
    const auto& value = api::member_of(api::member_of(object, "metadata"), key);
    if (value.is_string()) *text = value.get_ref<const std::string&>().substr(0, kMaxAuditedText);
  }
  note_patch(object);
}

void AuditedRequest::note_patch(const nlohmann::json& patch) {
  if (rule_.level >= AuditLevel::kRequest) request_body_ = kept_body(api::json_text(patch));
}

void AuditedRequest::note_response(const RequestContext& ctx, const http::Response& response) {
  code_ = response.code;
  const bool wants_body =
      rule_.level == AuditLevel::kRequestResponse && ctx.info.is_resource && !ctx.info.is_long_running();
  if (!wants_body && code_ < 400) return;
  const auto* body = std::get_if<http::Body>(&response.body);
  if (!body || !response.headers.get("Content-Type").starts_with("application/json")) return;
  const auto* list = dynamic_cast<const http::LongContent*>(body->content().get());
  if (list && list->size() > kMaxAuditedBody) {
    is_truncated_ = true;
    return;
  }
  const std::string text = body->text();
  if (wants_body) response_body_ = kept_body(text);
  if (code_ < 400) return;
  is_truncated_ |= text.size() > kMaxAuditedStatus;
  auto status = text.size() > kMaxAuditedStatus ? nlohmann::json() : api::parse_json(text).value_or(nullptr);
  if (api::member_of(status, "kind") != "Status") return;
  for (const char* key : {"kind", "apiVersion"}) status.erase(key);
  if (rule_.level < AuditLevel::kRequestResponse && may_quote_secret(ctx.info, code_)) {
    for (const char* key : {"message", "details"}) status.erase(key);
  }
  status["code"] = code_;
  failure_ = api::json_text(status);
}

void AuditedRequest::note_failure(const Status& status) {
  code_ = status.code();
  failure_ = R"({"metadata":{},"status":"Failure",)";
  put_field(failure_, R"("message":)", status.message());
  put_field(failure_, R"("reason":)", status.reason());
  failure_ += fmt::format(R"("code":{}}})", code_);
}

void AuditedRequest::put_object_reference(const RequestInfo& info) {
  event_ += R"("objectRef":{)";
  put_field(event_, R"("resource":)", info.resource);
  put_field(event_, R"("namespace":)", info.namespace_);
  put_field(event_, R"("name":)", info.name.empty() ? name_ : info.name);
  put_field(event_, R"("uid":)", uid_);
  put_field(event_, R"("apiGroup":)", info.group);
  put_field(event_, R"("apiVersion":)", info.version);
  put_field(event_, R"("resourceVersion":)", revision_);
  put_field(event_, R"("subresource":)", info.subresource);
  close_with(event_, '}');
}

void AuditedRequest::annotate(std::string key, std::string value, AuditLevel least) {
  constexpr std::size_t kMaxAnnotationBytes = 1u << 20;
  if (rule_.level < least || !key.contains('/') || !api::check_qualified_name(key).empty()) return;
  if (key.starts_with("audit.k8s.io/") || key.starts_with("authorization.k8s.io/")) return;  // the hub's own
  const std::size_t bytes = key.size() + value.size();
  if (annotation_bytes_ + bytes > kMaxAnnotationBytes) {
    is_truncated_ = true;
    return;
  }
  if (annotations_.emplace(std::move(key), std::move(value)).second) annotation_bytes_ += bytes;
}

void AuditedRequest::put_annotations(const Decision* decision) {
  if (!decision && !is_truncated_ && annotations_.empty()) return;
  event_ += R"("annotations":{)";
  for (const auto& [key, value] : annotations_) {
    api::append_name(event_, key);
    put_text(event_, value);
  }
  if (is_truncated_) event_ += R"("audit.k8s.io/truncated":"true",)";
  if (decision) {
    put_field(event_, R"("authorization.k8s.io/decision":)", decision->is_allowed ? "allow" : "forbid");
    put_text(event_.append(R"("authorization.k8s.io/reason":)"), decision->reason());
  }
  close_with(event_, '}');
}

void AuditedRequest::record(const RequestContext& ctx, AuditStage stage, bool is_last) {
  const auto number = static_cast<std::size_t>(stage);
  if (has_ended_) return;
  has_ended_ = is_last || stage >= AuditStage::kResponseComplete;
  if (rule_.omitted_stages[number] || auditor_->backends.empty()) return;

  event_.assign(head_, 0, stage_at_);
  put_field(event_, R"("stage":)", kAuditStages[number]);
  event_.append(head_, stage_at_);
  const User &user = ctx.user, &sender = ctx.authenticated_user;
  const bool is_other = std::tie(user.name, user.groups, user.uid, user.extra) !=
                        std::tie(sender.name, sender.groups, sender.uid, sender.extra);
  if (is_other && !sender.name.empty()) put_user(event_.append(R"("impersonatedUser":)"), user);
  if (!ctx.impersonation_constraint.empty()) {
    event_ += R"("authenticationMetadata":{)";
    put_field(event_, R"("impersonationConstraint":)", ctx.impersonation_constraint);
    close_with(event_, '}');
  }
  if (ctx.info.is_resource) put_object_reference(ctx.info);
  put_json(event_, R"("responseStatus":)", failure_);
  if (failure_.empty() && code_ != 0) {
    close_with(event_.append(R"("responseStatus":{"metadata":{},"code":)").append(std::to_string(code_)), '}');
  }
  put_json(event_, R"("requestObject":)", request_body_);
  put_json(event_, R"("responseObject":)", response_body_);
  put_field(event_, R"("requestReceivedTimestamp":)", received_);
  put_field(event_, R"("stageTimestamp":)", code_ == 0 ? received_ : api::format_micro_time(auditor_->clock.wall()));
  put_annotations(ctx.decision.get());
  event_.back() = '}';

  ++auditor_->events;
  const bool is_urgent = code_ != 0 && (code_ != 200 || ctx.info.is_write() || ctx.info.resource == "secrets");
  for (const auto& backend : auditor_->backends) must_wait_ |= backend->add(event_, is_urgent);
}

awaitable<bool> AuditedRequest::written() {
  must_wait_ = false;
  bool is_recorded = true;
  for (const auto& backend : auditor_->backends) {
    const bool has_it = co_await backend->written();
    is_recorded = is_recorded && has_it;
  }
  co_return is_recorded;
}

awaitable<void> Auditor::stop() {
  for (const auto& backend : backends) co_await backend->stop();
}

std::string Auditor::metrics() const {
  using kubeloop::metrics::Definition;
  constexpr auto kCounter = kubeloop::metrics::Type::kCounter;
  static constexpr Definition kEvents{kCounter, "apiserver_audit_event_total", "", "Audit events that were made."};
  static constexpr Definition kRejected{kCounter, "apiserver_audit_requests_rejected_total", "",
                                        "Requests that were refused because they could not be recorded."};
  static constexpr Definition kLost{kCounter, "apiserver_audit_error_total", "plugin",
                                    "Audit events that a backend has lost."};
  kubeloop::metrics::Registry out;
  out.series(kEvents).set(events);
  out.series(kRejected).set(rejected_requests);
  for (const auto& backend : backends) out.series(kLost, {backend->name()}).set(backend->lost_events);
  return out.text();
}

}  // namespace kubeloop::apiserver
