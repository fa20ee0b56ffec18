// What a simulated container answers as a webhook: the rules of its behaviour `webhook` (docs/reference/webhooks.md).
// Pure.
#pragma once
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "libs/base/result.hpp"
#include "libs/base/time.hpp"
#include "libs/cel/program.hpp"

namespace kubeloop::kubelet_sim {

// Its expressions have the variables object, oldObject and request, in this order.
struct WebhookRule {
  std::string path;  // "": every path
  std::optional<cel::Program> condition;
  std::string denial;  // "": it does not refuse
  int code = 403;
  std::string warning;
  nlohmann::json patch;  // the operations of a JSON patch, or null
  std::optional<cel::Program> computed_patch;
  nlohmann::json merge;  // a JSON merge patch, or null
  Duration delay{};
};

// `text` is a list in YAML or JSON; "" has no rules. 400 with a message that names the rule and its key.
Result<std::vector<WebhookRule>> parse_webhook_rules(std::string_view text);

struct WebhookAnswer {
  nlohmann::json review;
  Duration delay{};
};
// Answers an AdmissionReview or a ConversionReview that was posted to `path`. All rules that fit apply, in their order,
// until one refuses. Without any, everything is allowed, and objects are converted by changing their apiVersion. 400
// for another document, 500 when an expression fails.
Result<WebhookAnswer> answer_review(const std::vector<WebhookRule>& rules, std::string_view path,
                                    const nlohmann::json& review);

}  // namespace kubeloop::kubelet_sim
