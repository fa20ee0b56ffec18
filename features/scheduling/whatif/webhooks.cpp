// The API server matches the rules and selectors of a webhook itself. Only its call ends here.
#include "features/scheduling/whatif/webhooks.hpp"

#include <fmt/format.h>

#include "libs/api/codec/json_member.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr const char* kNewPodsHost = "new-pods.kubeloop.dev";

class ServiceStandIn final : public http::Transport {
 public:
  ServiceStandIn(std::string name, bool is_down, AdmitPod admit = nullptr)
      : name_(std::move(name)), is_down_(is_down), admit_(std::move(admit)) {}

  awaitable<Result<http::Response>> send(http::Request request) override {
    if (is_down_) co_return failure(503, "ServiceUnavailable", "no endpoints available for service \"" + name_ + "\"");
    json review = json::parse(request.body);
    review["response"]["uid"] = review["request"]["uid"];
    review["response"]["allowed"] = true;
    if (admit_) {
      const json& pod = review["request"]["object"];
      review["response"]["patch"] = crypto::base64_encode(json::diff(pod, admit_(pod)).dump());
      review["response"]["patchType"] = "JSONPatch";
    }
    review.erase("request");
    co_return http::Response(200, "application/json", review.dump());
  }

 private:
  std::string name_;
  bool is_down_;
  AdmitPod admit_;
};

class EndpointDialer final : public apiserver::WebhookDialer {
 public:
  EndpointDialer(WebhookFails fails, AdmitPod admit)
      : WebhookDialer({}), fails_(std::move(fails)), admit_(std::move(admit)) {}

  Result<std::shared_ptr<http::Transport>> open_url(const http::AbsoluteUrl& url, const http::ClientTls&) override {
    if (url.host == kNewPodsHost) return std::make_shared<ServiceStandIn>(url.host, false, admit_);
    const auto parts = split(url.host, '.');
    const bool is_down = fails_(fmt::format("Service {}/{}", parts.at(1), parts.at(0)), parts.at(2) != "svc");
    return std::make_shared<ServiceStandIn>(std::string(parts.at(0)), is_down);
  }
  Result<std::shared_ptr<http::Transport>> open_local(const apiserver::HandedPort&, const http::ClientTls&) override {
    return failure(501, "NotImplemented", "no port is handed to a program");
  }

 private:
  WebhookFails fails_;
  AdmitPod admit_;
};

void keep_blocking_webhooks(json& configuration, const std::set<std::string>& keys, std::vector<std::string>& notes) {
  json kept = json::array();
  for (json webhook : api::member_of(configuration, "webhooks")) {
    const json service = api::member_of(api::member_of(webhook, "clientConfig"), "service");
    if (api::text_at(webhook, "failurePolicy") == "Ignore" || service.is_null()) continue;
    const std::string &space = api::text_at(service, "namespace"), &name = api::text_at(service, "name");
    const bool is_known = keys.contains(fmt::format("Service/{}/{}", space, name));
    const bool has_conditions = !api::member_of(webhook, "matchConditions").empty();
    if (!is_known || has_conditions) {
      notes.push_back(fmt::format("whether the webhook {} refuses requests while its pods are down: {}",
                                  api::text_at(webhook, "name"),
                                  is_known ? "its matchConditions are not imported" : "the dump lacks its Service"));
    }
    if (!is_known) continue;
    webhook.erase("matchConditions");
    webhook["clientConfig"] = {{"url", fmt::format("https://{}.{}.{}/", name, space, has_conditions ? "if" : "svc")}};
    webhook["sideEffects"] = "None";
    webhook["admissionReviewVersions"] = json::array({"v1"});
    kept.push_back(std::move(webhook));
  }
  configuration["webhooks"] = std::move(kept);
}

}  // namespace

void prepare_webhooks(Dump& dump, std::vector<Release>& releases, std::vector<std::string>& notes) {
  std::vector<json*> configurations;
  std::set<std::string> services;
  const auto look_at = [&](json& object) {
    const std::string kind = dump_kind(object);
    if (kind == "Service") services.insert(dump_key(object));
    if (is_webhook_configuration(kind)) configurations.push_back(&object);
  };
  for (json& object : dump.objects) look_at(object);
  for (auto& release : releases) look_at(release.reduced);
  for (json* configuration : configurations) keep_blocking_webhooks(*configuration, services, notes);
}

json webhook_for_new_pods() {
  json configuration = json::parse(R"({"apiVersion": "admissionregistration.k8s.io/v1",
    "kind": "MutatingWebhookConfiguration", "metadata": {"name": "new-pods.kubeloop.dev"},
    "webhooks": [{"name": "new-pods.kubeloop.dev", "sideEffects": "None", "admissionReviewVersions": ["v1"],
      "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}]}]})");
  configuration["webhooks"][0]["clientConfig"]["url"] = fmt::format("https://{}/", kNewPodsHost);
  return configuration;
}

std::shared_ptr<apiserver::WebhookDialer> dialer_by_endpoints(WebhookFails fails, AdmitPod admit) {
  return std::make_shared<EndpointDialer>(std::move(fails), std::move(admit));
}

}  // namespace kubeloop::simulator
