// Applies the rules of a simulated webhook to an AdmissionReview or a ConversionReview.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/kubelet/webhooks/rules.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/apply_patch.hpp"
#include "libs/base/crypto/encoding.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using api::member_of;
using nlohmann::json;

// What the rules say about one object.
struct RulesOutcome {
  const WebhookRule* refusing = nullptr;
  json operations = json::array();
  std::vector<std::string> warnings;
};

// Serves one review, all of whose expressions share one budget.
class RuleRunner {
 public:
  RuleRunner(const std::vector<WebhookRule>& rules, std::string_view path, const json& request)
      : rules_(rules), path_(path), request_(request) {}

  // Expressions see `object` as it was sent, whatever earlier rules have patched.
  Result<RulesOutcome> run(const json& object) {
    RulesOutcome outcome;
    for (std::size_t i = 0; i < rules_.size() && !outcome.refusing; ++i) {
      const auto applied = apply(rules_[i], object, outcome);
      if (!applied) return failure(500, "InternalError", fmt::format("rule {}: {}", i + 1, applied.error()));
    }
    return outcome;
  }

  Duration delay() const { return delay_; }

 private:
  std::expected<void, std::string> apply(const WebhookRule& rule, const json& object, RulesOutcome& outcome) {
    if (!rule.path.empty() && rule.path != path_) return {};
    if (rule.condition) {
      const auto holds = evaluate(*rule.condition, object);
      if (!holds) return std::unexpected(holds.error());
      if (!holds->is_boolean()) return std::unexpected("\"if\" must give a bool");
      if (*holds == false) return {};
    }
    delay_ = std::max(delay_, rule.delay);
    if (!rule.warning.empty()) outcome.warnings.push_back(rule.warning);
    if (!rule.denial.empty()) outcome.refusing = &rule;
    // A deletion has no object to patch.
    if (outcome.refusing || object.is_null()) return {};
    add_operations(outcome, rule.patch);
    if (rule.computed_patch) {
      const auto operations = evaluate(*rule.computed_patch, object);
      if (!operations) return std::unexpected(operations.error());
      if (!operations->is_array()) return std::unexpected("\"patch\" must give a list");
      add_operations(outcome, *operations);
    }
    if (!rule.merge.is_null()) add_merge(outcome, object, rule.merge);
    return {};
  }

  std::expected<json, std::string> evaluate(const cel::Program& program, const json& object) {
    const cel::Value variables[] = {cel::Value::from_json(object),
                                    cel::Value::from_json(member_of(request_, "oldObject")),
                                    cel::Value::from_json(request_)};
    const cel::Outcome outcome = program.run(variables, budget_);
    budget_ -= std::min(budget_, outcome.cost);
    if (outcome.value.is_error()) return std::unexpected(std::string(outcome.value.as_string()));
    return outcome.value.to_json();
  }

  static void add_operations(RulesOutcome& outcome, const json& operations) {
    for (const json& operation : operations) outcome.operations.push_back(operation);
  }

  // If the operations so far do not apply, the API server is going to say why.
  static void add_merge(RulesOutcome& outcome, const json& object, const json& merge) {
    const auto so_far = api::apply_json_patch(object, outcome.operations);
    if (!so_far) return;
    json merged = *so_far;
    merged.merge_patch(merge);
    add_operations(outcome, json::diff(*so_far, merged));
  }

  const std::vector<WebhookRule>& rules_;
  std::string_view path_;
  const json& request_;
  std::uint64_t budget_ = cel::kPerCallCostLimit;
  Duration delay_{};
};

Result<json> admission_response(RuleRunner& runner, const json& request) {
  const auto outcome = runner.run(member_of(request, "object"));
  if (!outcome) return failure(outcome.error());
  json response{{"allowed", outcome->refusing == nullptr}};
  if (!outcome->warnings.empty()) response["warnings"] = outcome->warnings;
  if (outcome->refusing) {
    response["status"] = json{{"code", outcome->refusing->code}, {"message", outcome->refusing->denial}};
  } else if (!outcome->operations.empty()) {
    response["patchType"] = "JSONPatch";
    response["patch"] = crypto::base64_encode(api::json_text(outcome->operations));
  }
  return response;
}

Result<json> conversion_response(RuleRunner& runner, const json& request) {
  auto failed = [](const std::string& why) { return json{{"result", {{"status", "Failure"}, {"message", why}}}}; };
  json response{{"result", {{"status", "Success"}}}, {"convertedObjects", json::array()}};
  for (const json& object : member_of(request, "objects")) {
    const auto outcome = runner.run(object);
    if (!outcome) return failure(outcome.error());
    if (outcome->refusing) return failed(outcome->refusing->denial);
    auto converted = api::apply_json_patch(object, outcome->operations);
    if (!converted || !converted->is_object()) return failed("the patch does not apply to the object");
    (*converted)["apiVersion"] = member_of(request, "desiredAPIVersion");
    response["convertedObjects"].push_back(std::move(*converted));
  }
  return response;
}

}  // namespace

Result<WebhookAnswer> answer_review(const std::vector<WebhookRule>& rules, std::string_view path, const json& review) {
  const json& kind = member_of(review, "kind");
  const json& request = member_of(review, "request");
  const bool is_admission = kind == "AdmissionReview";
  if (!request.is_object() || (!is_admission && kind != "ConversionReview")) {
    return failure(400, "BadRequest", "expected an AdmissionReview or a ConversionReview");
  }
  RuleRunner runner(rules, path, request);
  auto response = is_admission ? admission_response(runner, request) : conversion_response(runner, request);
  if (!response) return failure(response.error());
  (*response)["uid"] = member_of(request, "uid");
  WebhookAnswer answer;
  answer.review = json{{"apiVersion", member_of(review, "apiVersion")}, {"kind", kind}};
  answer.review["response"] = std::move(*response);
  answer.delay = runner.delay();
  return answer;
}

}  // namespace kubeloop::kubelet_sim
