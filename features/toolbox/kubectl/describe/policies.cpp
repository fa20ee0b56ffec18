// Describes namespaces with their quotas and LimitRanges, HPAs, PDBs and PriorityClasses.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/describe/describers.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl::describe {
namespace {

void add_quota_scopes(Page& page, const Json& quota, std::string_view indent, std::string_view bullet) {
  static const std::map<std::string, std::string_view> kExplanations = {
      {"Terminating",
       "Matches all pods that have an active deadline. These pods have a limited lifespan on a node before being "
       "actively terminated by the system."},
      {"NotTerminating",
       "Matches all pods that do not have an active deadline. These pods usually include long running pods whose "
       "container command is not expected to terminate."},
      {"BestEffort",
       "Matches all pods that do not have resource requirements set. These pods have a best effort quality of "
       "service."},
      {"NotBestEffort",
       "Matches all pods that have at least one resource requirement set. These pods have a burstable or guaranteed "
       "quality of service."}};
  Words scopes = element_texts(json_at(quota, "spec.scopes"));
  std::ranges::sort(scopes);
  if (!scopes.empty()) page.add_text(fmt::format("{}Scopes:\t{}\n", indent, joined(scopes, ", ")));
  for (const auto& scope : scopes) {
    if (kExplanations.contains(scope)) page.add_text(fmt::format("{}{}\n", bullet, kExplanations.at(scope)));
  }
}

api::Quantity quota_amount(const Json& quota, std::string_view list, const std::string& resource) {
  return api::parse_quantity(api::text_at(json_at(quota, list), resource)).value_or(api::Quantity());
}

void add_namespace_quotas(Page& page, const Json& quotas) {
  page.add_text(quotas.empty() ? "\nNo resource quota.\n" : "\nResource Quotas\n");
  for (const Json& quota : quotas) {
    page.add("  Name:\t{metadata.name}\n", quota);
    add_quota_scopes(page, quota, "  ", "  * ");
    page.add_text("  Resource\tUsed\tHard\n  --------\t---\t---\n");
    for (const auto& [resource, hard] : json_at(quota, "status.hard").items()) {
      page.add_text(fmt::format("  {}\t{}\t{}\n", resource, quota_amount(quota, "status.used", resource).text(),
                                hard.get<std::string>()));
    }
  }
}

void add_limits(Page& page, const Json& ranges, std::string_view indent) {
  page.add_text(
      fmt::format("{0}Type\tResource\tMin\tMax\tDefault Request\tDefault Limit\tMax Limit/Request Ratio\n"
                  "{0}----\t--------\t---\t---\t---------------\t-------------\t-----------------------\n",
                  indent));
  for (const Json& range : ranges) {
    for (const Json& limit : json_at(range, "spec.limits")) {
      Json by_resource;
      for (const char* field : {"min", "max", "defaultRequest", "default", "maxLimitRequestRatio"}) {
        for (const auto& [resource, amount] : json_at(limit, field).items()) by_resource[resource][field] = amount;
      }
      for (const auto& [resource, amounts] : by_resource.items()) {
        page.add_text(fmt::format("{}{}\t{}\t", indent, text_at(limit, "type"), resource));
        page.add("{min|-}\t{max|-}\t{defaultRequest|-}\t{default|-}\t{maxLimitRequestRatio|-}\n", amounts);
      }
    }
  }
}

// `metric` is an element of spec.metrics, and `status` the one of status.currentMetrics at the same position.
void add_metric(Page& page, const Json& metric, const Json& status) {
  static const std::map<std::string, std::pair<const char*, const char*>> kFieldsAndTitles = {
      {"External", {"external", "  {metric.name:quoted} "}},
      {"Object", {"object", "  {metric.name:quoted} on {describedObject.kind}/{describedObject.name} "}},
      {"Pods", {"pods", "  {metric.name:quoted} on pods"}},
      {"Resource", {"resource", "  resource {name} on pods"}},
      {"ContainerResource", {"containerResource", "  resource {name} of container {container:quoted} on pods"}}};
  const std::string type = text_at(metric, "type");
  if (!kFieldsAndTitles.contains(type)) return page.add("  <unknown metric type {type:quoted}>\n", metric);
  const auto [field, title] = kFieldsAndTitles.at(type);
  const Json &target = json_at(json_at(metric, field), "target"), &current = json_at(json_at(status, field), "current");
  const bool is_average = target.contains("averageValue");
  page.add(title, json_at(metric, field));
  if (type.ends_with("Resource") && !is_average) {
    page.add_text("  (as a percentage of request):\t");
    page.add(current.contains("averageUtilization") ? "{averageUtilization}% ({averageValue})" : "<unknown>", current);
    return page.add(target.contains("averageUtilization") ? " / {averageUtilization}%\n" : " / <auto>\n", target);
  }
  if (type == "External" || type == "Object") page.add_text(is_average ? "(target average value)" : "(target value)");
  const std::string_view value = is_average ? "{averageValue|<unknown>}" : "{value|<unknown>}";
  page.add_text(fmt::format(":\t{} / {}\n", page.filled(value, current), page.filled(value, target)));
}

void add_scaling_rules(Page& page, std::string_view title, const Json& rules) {
  if (rules.is_null()) return;
  page.add_text(title);
  page.add("?    Stabilization Window: {stabilizationWindowSeconds} seconds\n", rules);
  page.add_table(page.filled("    Select Policy: {selectPolicy|Max}\n    Policies:\n", rules),
                 "      - Type: {type}\tValue: {value}\tPeriod: {periodSeconds} seconds\n", json_at(rules, "policies"));
}

}  // namespace

void add_namespace(Page& page, const Json& object) {
  const std::string path = "/api/v1/namespaces/" + http::url_encode(text_at(object, "metadata.name"));
  page.add_name_and_labels(object);
  page.add("Status:\t{status.phase}\n", object);
  page.add_table(kTimedConditionsHead, kTimedConditionRow, json_at(object, "status.conditions"));
  add_namespace_quotas(page, page.list(path + "/resourcequotas"));
  const Json ranges = page.list(path + "/limitranges");
  if (ranges.empty()) return page.add_text("\nNo LimitRange resource.\n");
  page.add_text("\nResource Limits\n");
  add_limits(page, ranges, " ");
}

void add_quota(Page& page, const Json& quota) {
  page.add(kNameLines, quota);
  add_quota_scopes(page, quota, "", " * ");
  page.add_text("Resource\tUsed\tHard\n--------\t----\t----\n");
  for (const auto& entry : json_at(quota, "status.hard").items()) {
    const auto hard = quota_amount(quota, "status.hard", entry.key());
    auto used = quota_amount(quota, "status.used", entry.key());
    if (used.format() != hard.format()) used = api::Quantity::from_value(used.value(), hard.format());
    page.add_text(fmt::format("{}\t{}\t{}\n", entry.key(), used.text(), hard.text()));
  }
}

void add_limit_range(Page& page, const Json& range) {
  page.add(kNameLines, range);
  add_limits(page, Json::array({range}), "");
}

void add_autoscaler(Page& page, const Json& any_version) {
  const Json scaler =
      text_at(any_version, "apiVersion") == "autoscaling/v2"
          ? any_version
          : page.get(collection_beside(any_version, "/apis/autoscaling/v2", "horizontalpodautoscalers/") +
                     http::url_encode(text_at(any_version, "metadata.name")));
  const Json &spec = json_at(scaler, "spec"), &metrics = json_at(spec, "metrics");
  const Json& current = json_at(scaler, "status.currentMetrics");
  page.add_name_and_labels(scaler);
  page.add(kCreationLine, scaler);
  page.add("Reference:\t{scaleTargetRef.kind}/{scaleTargetRef.name}\nMetrics:\t( current / target )\n", spec);
  for (std::size_t i = 0; i < metrics.size(); ++i)
    add_metric(page, metrics.at(i), i < current.size() ? current.at(i) : Json());
  page.add("Min replicas:\t{minReplicas|<unset>}\nMax replicas:\t{maxReplicas}\n", spec);
  if (spec.contains("behavior")) page.add_text("Behavior:\n");
  add_scaling_rules(page, "  Scale Up:\n", json_at(spec, "behavior.scaleUp"));
  add_scaling_rules(page, "  Scale Down:\n", json_at(spec, "behavior.scaleDown"));
  page.add(
      "{spec.scaleTargetRef.kind} pods:\t{status.currentReplicas|0} current / {status.desiredReplicas|0} desired\n",
      scaler);
  page.add_table("Conditions:\n  Type\tStatus\tReason\tMessage\n  ----\t------\t------\t-------\n",
                 "  {type}\t{status}\t{reason}\t{message}\n", json_at(scaler, "status.conditions"));
}

void add_disruption_budget(Page& page, const Json& budget) {
  const Json& spec = json_at(budget, "spec");
  page.add(kNameLines, budget);
  page.add("?Min available:\t{minAvailable}\n?Max unavailable:\t{maxUnavailable}\n", spec);
  page.add(spec.contains("selector") ? "Selector:\t{selector:selector|<none>}\n" : "Selector:\t<unset>\n", spec);
  page.add(
      "Status:\n"
      "    Allowed disruptions:\t{disruptionsAllowed|0}\n"
      "    Current:\t{currentHealthy|0}\n"
      "    Desired:\t{desiredHealthy|0}\n"
      "    Total:\t{expectedPods|0}\n",
      json_at(budget, "status"));
}

void add_priority_class(Page& page, const Json& priority) {
  page.add(
      "Name:\t{metadata.name}\n"
      "Value:\t{value|0}\n"
      "GlobalDefault:\t{globalDefault|false}\n"
      "PreemptionPolicy:\t{preemptionPolicy}\n"
      "Description:\t{description}\n"
      "Annotations:\t{metadata.annotations:commas|<none>}\n",
      priority);
}

}  // namespace kubeloop::kubelet_sim::kubectl::describe
