// The rules for resources of containers, of a pod as a whole and of its overhead (see rule_functions.hpp), and the
// defaults of the resources of a whole pod. Source: validateResourceRequirements, validatePodResources and
// defaultPodRequests of Kubernetes.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/pods/pods.hpp"
#include "apiserver/kinds/strategies/resource_list_validation.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/api/codec/view.hpp"
#include "libs/api/quota/amounts.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;
using api::FieldValue;
using api::Findings;
using ResourceNameCheck = void (*)(const std::string& name, const std::string& path, FieldErrors& errors);

constexpr std::string_view kHugePages = "hugepages-";

bool is_pod_level(const std::string& name) {
  return name == "cpu" || name == "memory" || name.starts_with(kHugePages);
}

void validate_pod_resource_name(const std::string& name, const std::string& path, FieldErrors& errors) {
  const auto before = errors.size();
  validate_resource_name(name, path, errors);
  if (errors.size() > before || is_pod_level(name)) return;
  errors.push_back(field::not_supported(path, name, {"cpu", "hugepages-", "memory"}));
}

void check_request(const FieldValue& resources, const std::string& name, const Json& amount, FieldErrors& errors) {
  const auto& limit = member(member(*resources.value, "limits"), name);
  const bool is_overcommit_allowed = api::is_overcommit_allowed(name);
  if (limit.is_null()) {
    if (is_overcommit_allowed) return;
    errors.push_back(field::required(resources.path("limits"), "Limit must be set for non overcommitable resources"));
    return;
  }
  const auto wanted = amount_of(amount), most = amount_of(limit);
  if (wanted == most || (is_overcommit_allowed && wanted < most)) return;
  errors.push_back(field::invalid(resources.path("requests"), amount,
                                  fmt::format("must be {}equal to {} limit of {}",
                                              is_overcommit_allowed ? "less than or " : "", name, most.text())));
}

bool is_whole_pages(const std::string& name, const Json& amount) {
  const auto page = api::parse_quantity(name.substr(kHugePages.size()));
  if (!page || page->nano() <= 0 || page->milli_value() % 1000 != 0) return false;
  return amount_of(amount).value() % page->value() == 0;
}

void check_amounts(const FieldValue& resources, ResourceNameCheck check_name, FieldErrors& errors) {
  bool has_huge_pages = false, has_compute = false;
  for (const std::string_view list : {"limits", "requests"}) {
    for (const auto& [name, amount] : member(*resources.value, list).items()) {
      const auto before = errors.size();
      if (before >= field::kEnoughErrors) return;
      check_name(name, "", errors);
      validate_resource_amount(name, amount, "", errors);
      if (list == "requests") check_request(resources, name, amount, errors);
      has_compute |= name == "cpu" || name == "memory";
      has_huge_pages |= name.starts_with(kHugePages);
      if (name.starts_with(kHugePages) && !is_whole_pages(name, amount)) {
        errors.push_back(field::invalid(
            "", amount, fmt::format("{} is not positive integer multiple of {}", amount_of(amount).text(), name)));
      }
      for (auto i = before; i < errors.size(); ++i) {  // the path is built only for errors
        if (errors[i].field.empty()) errors[i].field = fmt::format("{}[{}]", resources.path(list), name);
      }
    }
  }
  if (has_huge_pages && !has_compute) {
    errors.push_back(field::forbidden(resources.path(), "HugePages require cpu or memory"));
  }
}

// A container may name a claim of the pod once, or once for each of its requests.
void check_claims(const FieldValue& claims, FieldErrors& errors) {
  if (claims.value->empty()) return;
  std::set<std::string> known, seen, seen_in_part;
  for (const Json& claim : claims.find_in_parents("resourceClaims")) known.insert(text_at(claim, "name"));
  known.erase("");
  for (std::size_t i = 0; i < claims.value->size() && errors.size() < field::kEnoughErrors; ++i) {
    const FieldValue at(claims, i);
    const auto &name = text_at(*at.value, "name"), &request = text_at(*at.value, "request");
    if (name.empty()) {
      errors.push_back(field::required(at.path()));
      continue;
    }
    if (seen.contains(name) || (request.empty() && seen_in_part.contains(name))) {
      errors.push_back(field::duplicate(at.path(), name));
    } else if (request.empty()) {
      seen.insert(name);
    } else {
      add_errors(errors, at.path("request"), request, api::check_dns1123_label(request));
      const auto key = fmt::format("{}/{}", name, request);
      if (!seen.insert(key).second) errors.push_back(field::duplicate(at.path(), key));
      seen_in_part.insert(name);
    }
    if (known.contains(name)) continue;
    auto error = field::not_found(at.path(), name);
    error.message += ": must be one of the names in pod.spec.resourceClaims";
    error.message += known.empty() ? " which is empty" : fmt::format(": {}", fmt::join(known, ", "));
    errors.push_back(std::move(error));
  }
}

struct Totals {
  api::Amounts requests, limits;
};

Totals totals_of_containers(const Json& spec) {
  const auto view = api::view_of<api::PodSpec>(spec);
  auto requests = [](const api::Container& container) { return api::read_amounts(container.resources.requests); };
  auto limits = [](const api::Container& container) { return api::read_amounts(container.resources.limits); };
  return {api::sum_over_containers(view, requests), api::sum_over_containers(view, limits)};
}

void check_covers(const FieldValue& resources, const char* list, const api::Amounts& totals, FieldErrors& errors) {
  for (const auto& [name, total] : totals) {
    const Json& own = member(member(*resources.value, list), name);
    if (own.is_null() || total <= amount_of(own)) continue;
    errors.push_back(field::invalid(
        fmt::format("{}[{}]", resources.path(list), name), own,
        fmt::format("must be greater than or equal to aggregate container {} of {}", list, total.text())));
  }
}

}  // namespace

void check_container_resources(const FieldValue& resources, Findings& findings) {
  check_amounts(resources, validate_container_resource_name, findings.errors);
  check_claims(FieldValue(resources, "claims"), findings.errors);
}

// Kubernetes checks an overhead as the limits of a container, and names it so in errors.
void check_overhead(const FieldValue& overhead, Findings& findings) {
  if (overhead.value->empty()) return;
  const Json as_limits{{"limits", *overhead.value}};
  FieldValue resources = overhead;
  resources.value = &as_limits;
  check_amounts(resources, validate_container_resource_name, findings.errors);
}

void check_pod_resources(const FieldValue& resources, Findings& findings) {
  if (resources.value->is_null()) return;
  auto& errors = findings.errors;
  const Json& spec = *resources.up->value;
  if (text_at(member(spec, "os"), "name") == "windows") {
    return errors.push_back(field::forbidden(resources.path(), "may not be set for a windows pod"));
  }
  if (resources.value->contains("claims")) {
    errors.push_back(field::forbidden(resources.path("claims"), "claims may not be set for Resources at pod-level"));
  }
  check_amounts(resources, validate_pod_resource_name, errors);
  check_claims(FieldValue(resources, "claims"), errors);
  auto totals = totals_of_containers(spec);
  std::erase_if(totals.limits, [](const auto& entry) { return !entry.first.starts_with(kHugePages); });
  check_covers(resources, "requests", totals.requests, errors);
  check_covers(resources, "limits", totals.limits, errors);
  const Json& containers = member(spec, "containers");
  for (std::size_t i = 0; i < containers.size(); ++i) {
    for (const auto& [name, limit] : member(member(containers[i], "resources"), "limits").items()) {
      const Json& most = member(member(*resources.value, "limits"), name);
      if (most.is_null() || amount_of(limit) <= amount_of(most)) continue;
      errors.push_back(field::invalid(fmt::format("{}[{}][{}].limits", resources.path("containers"), i, name), limit,
                                      "must be less than or equal to pod limits of " + amount_of(most).text()));
    }
  }
}

void set_pod_level_defaults(Json& spec) {
  if (member(spec, "resources").empty()) return;
  const auto totals = totals_of_containers(spec);
  Json& resources = spec["resources"];
  auto set_absent = [&](const char* list, const std::string& name, const Json& amount) {
    if (is_pod_level(name) && !member(resources, list).contains(name)) resources[list][name] = amount;
  };
  if (member(resources, "limits").empty() && member(resources, "requests").empty()) return;
  for (const auto& [name, total] : totals.limits) {
    if (!name.starts_with(kHugePages) || member(resources, "requests").contains(name)) continue;
    set_absent("limits", name, total.text());
  }
  if (member(resources, "limits").empty()) return;
  for (const auto& [name, total] : totals.requests) {
    if (api::is_overcommit_allowed(name)) set_absent("requests", name, total.text());
  }
  for (const auto& [name, limit] : resources["limits"].items()) set_absent("requests", name, limit);
}

}  // namespace kubeloop::apiserver
