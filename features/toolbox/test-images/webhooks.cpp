// `agnhost webhook` and `agnhost crd-conversion-webhook`, as rules in the notation of the behaviour `webhook`.
#include "features/toolbox/test-images/programs.hpp"
#include "kubelet-sim/kubelet/webhooks/rules.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_text.hpp"

namespace kubeloop::kubelet_sim {
namespace {

constexpr std::string_view kTestWebhookRules = R"yaml(
- {path: /always-deny, deny: this webhook denies all requests}
- {path: /always-allow-delay-5s, delay: 5s}
- path: /pods
  if: object.metadata.?labels[?'webhook-e2e-test'].orValue('') == 'wait-forever'
  delay: 1m
- path: /pods
  if: >-
    object.metadata.?labels[?'webhook-e2e-test'].orValue('') == 'webhook-disallow' &&
    object.spec.containers.exists(c, c.name.contains('webhook-disallow'))
  deny: the pod contains unwanted label; the pod contains unwanted container name;
- path: /pods
  if: object.metadata.?labels[?'webhook-e2e-test'].orValue('') == 'webhook-disallow'
  deny: the pod contains unwanted label;
- path: /pods
  if: object.spec.containers.exists(c, c.name.contains('webhook-disallow'))
  deny: the pod contains unwanted container name;
- path: /pods/attach
  if: request.name == 'to-be-attached-pod' && object.?stdin.orValue(false) && object.container == 'container1'
  deny: attaching to pod 'to-be-attached-pod' is not allowed
- path: /configmaps
  if: &marked object != null && object.?data[?'webhook-e2e-test'].orValue('') == 'webhook-disallow'
  deny: the configmap contains unwanted key and value
- path: /configmaps
  if: &kept object == null && oldObject.?data[?'webhook-e2e-test'].orValue('') == 'webhook-nondeletable'
  deny: the configmap cannot be deleted because it contains unwanted key and value
- {path: /custom-resource, if: *marked, deny: the custom resource contains unwanted data}
- path: /custom-resource
  if: *kept
  deny: the custom resource cannot be deleted because it contains unwanted key and value
- path: /crd
  if: object.metadata.?labels[?'webhook-e2e-test'].orValue('') == 'webhook-disallow'
  deny: the crd contains unwanted label
- path: /mutating-configmaps
  patch: &stages >-
    object.?data[?'mutation-stage-1'].orValue('') == 'yes' ?
    [{'op': 'add', 'path': '/data/mutation-stage-2', 'value': 'yes'}] :
    object.?data[?'mutation-start'].orValue('') == 'yes' ?
    [{'op': 'add', 'path': '/data/mutation-stage-1', 'value': 'yes'}] : []
- {path: /mutating-custom-resource, patch: *stages}
- path: /mutating-pods
  if: object.metadata.?name.orValue('') == 'webhook-to-be-mutated'
  merge: {spec: {initContainers: [{name: webhook-added-init-container, image: webhook-added-image}]}}
- {path: /add-label, merge: {metadata: {labels: {added-label: "yes"}}}}
- path: /crdconvert
  if: request.desiredAPIVersion.endsWith('/v2') && has(object.hostPort)
  patch: >-
    [{'op': 'add', 'path': '/host', 'value': object.hostPort.split(':')[0]},
     {'op': 'add', 'path': '/port', 'value': object.hostPort.split(':')[1]}, {'op': 'remove', 'path': '/hostPort'}]
- path: /crdconvert
  if: request.desiredAPIVersion.endsWith('/v1') && (has(object.host) || has(object.port))
  patch: "[{'op': 'add', 'path': '/hostPort', 'value': object.?host.orValue('') + ':' + object.?port.orValue('')}]"
  merge: {host: null, port: null}
)yaml";

http::Response test_webhook_page(const WebRequest& web) {
  static const auto kRules = parse_webhook_rules(kTestWebhookRules);
  if (web.path == "/readyz") return {200, "text/plain", "ok"};
  web.process.work(kScanCost * 10 * std::ssize(web.request.body));
  const auto review = kRules ? api::parse_json(web.request.body) : failure(kRules.error());
  const auto answer = review ? answer_review(*kRules, web.path, *review) : failure(review.error());
  if (!answer) return {answer.error().code(), "text/plain", answer.error().message()};
  web.process.sleep(answer->delay);
  return {200, "application/json", api::json_text(answer->review)};
}

}  // namespace

int play_test_webhook(Shell& shell, const Words& line) {
  return run_tls_server(shell, line, flag_number(line, "--port", 443), test_webhook_page);
}

}  // namespace kubeloop::kubelet_sim
