// Reads the rules of the behaviour `webhook`, and compiles their expressions.
#include "kubelet-sim/kubelet/webhooks/rules.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/codec/yaml.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxWebhookRules = 100;
constexpr std::size_t kMaxWebhookRulesBytes = 32 * 1024;  // they are read for each call

// These functions return what is wrong with the value, or "".
std::string compile_into(std::optional<cel::Program>& program, const json& value) {
  static const auto kEnvironment = cel::Environment::standard()
                                       .with_variable("object", cel::dyn_type())
                                       .with_variable("oldObject", cel::dyn_type())
                                       .with_variable("request", cel::dyn_type());
  if (!value.is_string()) return "must be an expression of CEL, as a string";
  // Unchecked, because the checker wants the values of a map to have one type, and those of an operation do not.
  auto compiled = kEnvironment.compile(value.get<std::string>(), {.is_checked = false});
  if (!compiled) return compiled.error().message;
  program = std::move(*compiled);
  return "";
}

std::string take_rule_text(std::string& text, const json& value) {
  if (!value.is_string() || value == "") return "must be a string that is not empty";
  text = value.get<std::string>();
  return "";
}

std::string take_rule_key(WebhookRule& rule, const std::string& key, const json& value) {
  if (key == "path") return take_rule_text(rule.path, value);
  if (key == "if") return compile_into(rule.condition, value);
  if (key == "deny") return take_rule_text(rule.denial, value);
  if (key == "warn") return take_rule_text(rule.warning, value);
  if (key == "code") {
    if (!value.is_number_integer() || value < 400 || value > 599) return "must be a number from 400 to 599";
    rule.code = value.get<int>();
    return "";
  }
  if (key == "patch") {
    if (value.is_string()) return compile_into(rule.computed_patch, value);
    rule.patch = value;
    const bool is_list = value.is_array() && std::ranges::all_of(value, &json::is_object);
    return is_list ? "" : "must be a list of {op, path, value}, or an expression of CEL that gives one";
  }
  if (key == "merge") {
    rule.merge = value;
    return value.is_object() ? "" : "must be a mapping";
  }
  if (key != "delay") return "is none of path, if, deny, code, warn, patch, merge and delay";
  const auto delay = value.is_string() ? parse_go_duration(value.get<std::string>()) : std::nullopt;
  if (!delay || *delay < Duration::zero() || *delay > std::chrono::hours(1)) return "must be a duration of at most 1h";
  rule.delay = *delay;
  return "";
}

}  // namespace

Result<std::vector<WebhookRule>> parse_webhook_rules(std::string_view text) {
  auto refuse = [](std::string why) { return failure(400, "BadRequest", std::move(why)); };
  if (text.size() > kMaxWebhookRulesBytes) return refuse(fmt::format("more than {} bytes", kMaxWebhookRulesBytes));
  const auto documents = api::parse_yaml(text, "webhook");
  if (!documents) return failure(documents.error());
  std::vector<WebhookRule> rules;
  if (documents->empty()) return rules;
  const json& list = documents->front().value;
  if (documents->size() > 1 || !list.is_array() || list.size() > kMaxWebhookRules) {
    return refuse(fmt::format("expected a list of at most {} rules", kMaxWebhookRules));
  }
  for (const json& given : list) {
    WebhookRule& rule = rules.emplace_back();
    if (!given.is_object()) return refuse(fmt::format("rule {} must be a mapping", rules.size()));
    for (auto it = given.begin(); it != given.end(); ++it) {
      const std::string problem = take_rule_key(rule, it.key(), *it);
      if (!problem.empty()) return refuse(fmt::format("rule {}, \"{}\": {}", rules.size(), it.key(), problem));
    }
  }
  return rules;
}

}  // namespace kubeloop::kubelet_sim
