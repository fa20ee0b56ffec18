// Rules for the webhooks of admission control, and for the requests that webhooks and policies match. Source:
// k8s.io/kubernetes/pkg/apis/admissionregistration/validation, apiserver/pkg/util/webhook/validation.go.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "apiserver/kinds/strategies/field_checks.hpp"
#include "apiserver/kinds/strategies/rule_functions.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

namespace field = api::field;

// The parts of a URL that a webhook's address may or may not have.
struct UrlParts {
  std::string scheme, user, host, query, fragment;
  bool has_user = false;
};

UrlParts split_url(std::string_view url) {
  UrlParts parts;
  auto cut = [&url](char separator) {
    const auto at = url.find(separator);
    if (at == std::string_view::npos) return std::string();
    std::string rest(url.substr(at + 1));
    url = url.substr(0, at);
    return rest;
  };
  parts.fragment = cut('#');
  parts.query = cut('?');
  const auto colon = url.find_first_of(":/");
  if (colon != std::string_view::npos && url[colon] == ':') {
    parts.scheme = to_lower(url.substr(0, colon));
    url.remove_prefix(colon + 1);
  }
  if (!url.starts_with("//")) return parts;
  url.remove_prefix(2);
  url = url.substr(0, url.find('/'));
  if (const auto at = url.rfind('@'); at != std::string_view::npos) {
    parts.has_user = true;
    parts.user = url.substr(0, at);
    url.remove_prefix(at + 1);
  }
  parts.host = url;
  return parts;
}

void add_resource_pair(const api::FieldValue& at, std::string_view resource, std::string_view part,
                       std::set<std::string_view>& all_parts, std::set<std::string_view>& all_resources,
                       api::Findings& findings) {
  const auto& text = at.value->get_ref<const std::string&>();
  if (all_parts.contains(resource)) {
    findings.errors.push_back(
        field::invalid(at.path(), text, fmt::format("if '{}/*' is present, must not specify {}", resource, text)));
  }
  if (all_resources.contains(part)) {
    findings.errors.push_back(
        field::invalid(at.path(), text, fmt::format("if '*/{}' is present, must not specify {}", part, text)));
  }
  if (part == "*") all_parts.insert(resource);
  if (resource == "*") all_resources.insert(part);
}

}  // namespace

void check_webhook_name(const api::FieldValue& name, api::Findings& findings) {
  const auto& text = name.value->get_ref<const std::string&>();
  auto messages = api::check_dns1123_subdomain(text);
  if (!messages.empty()) {
    findings.errors.push_back(field::invalid(name.path(), text, fmt::format("{}", fmt::join(messages, ","))));
  } else if (std::ranges::count(text, '.') < 2) {
    findings.errors.push_back(
        field::invalid(name.path(), text, "should be a domain with at least three segments separated by dots"));
  }
}

void check_webhook_address(const api::FieldValue& config, api::Findings& findings) {
  if (member(*config.value, "url").is_null() != member(*config.value, "service").is_null()) return;
  findings.errors.push_back(field::required(config.path(), "exactly one of url or service is required"));
}

void check_webhook_url(const api::FieldValue& url, api::Findings& findings) {
  if (!url.value->is_string()) return;
  const auto parts = split_url(url.value->get_ref<const std::string&>());
  auto refuse = [&](const std::string& value, std::string_view why) {
    findings.errors.push_back(field::invalid(url.path(), value, why));
  };
  if (parts.scheme != "https") {
    refuse(parts.scheme, "'https' is the only allowed URL scheme; desired format: https://host[/path]");
  }
  if (parts.host.empty()) refuse(parts.host, "host must be specified; desired format: https://host[/path]");
  if (parts.has_user) refuse(parts.user, "user information is not permitted in the URL");
  if (!parts.fragment.empty()) refuse(parts.fragment, "fragments are not permitted in the URL");
  if (!parts.query.empty()) refuse(parts.query, "query parameters are not permitted in the URL");
}

void check_webhook_path(const api::FieldValue& path, api::Findings& findings) {
  if (!path.value->is_string()) return;
  const auto& text = path.value->get_ref<const std::string&>();
  if (text.empty() || text == "/") return;
  auto refuse = [&](std::string_view why) { findings.errors.push_back(field::invalid(path.path(), text, why)); };
  if (text == "//") return refuse("segment[0] may not be empty");
  if (!text.starts_with('/')) refuse("must start with a '/'");
  // As in Kubernetes, the first character is skipped even if it is no slash.
  std::string_view rest = std::string_view(text).substr(1);
  if (rest.ends_with('/')) rest.remove_suffix(1);
  const auto segments = split(rest, '/');
  for (std::size_t i = 0; i < segments.size(); ++i) {
    if (segments[i].empty()) {
      refuse(fmt::format("segment[{}] may not be empty", i));
      continue;
    }
    for (const auto& message : api::check_dns1123_subdomain(segments[i])) {
      refuse(fmt::format("segment[{}]: {}", i, message));
    }
  }
}

void check_review_versions(const api::FieldValue& versions, api::Findings& findings) {
  std::set<std::string> seen;
  for (std::size_t i = 0; i < versions.value->size(); ++i) {
    const api::FieldValue at(versions, i);
    if (!at.value->is_string()) continue;
    const auto& text = at.value->get_ref<const std::string&>();
    if (seen.insert(text).second) {
      add_errors(findings.errors, at.path(), text, api::check_dns1035_label(text));
    } else {
      findings.errors.push_back(field::invalid(at.path(), text, "duplicate version"));
    }
  }
  if (seen.contains("v1") || seen.contains("v1beta1")) return;
  findings.errors.push_back(
      field::invalid(versions.path(), *versions.value, "must include at least one of v1, v1beta1"));
}

void check_api_versions(const api::FieldValue& versions, api::Findings& findings) {
  for (std::size_t i = 0; i < versions.value->size(); ++i) {
    const api::FieldValue at(versions, i);
    if (*at.value == "") findings.errors.push_back(field::required(at.path()));
  }
}

void check_rule_resources(const api::FieldValue& resources, api::Findings& findings) {
  const Json& list = *resources.value;
  std::set<std::string_view> all_parts, all_resources;  // X of "X/*", and Y of "*/Y"
  bool has_plain = false;
  for (std::size_t i = 0; i < list.size(); ++i) {
    const api::FieldValue at(resources, i);
    if (!at.value->is_string()) continue;
    const std::string_view text = at.value->get_ref<const std::string&>();
    const auto slash = text.find('/');
    if (text.empty()) {
      findings.errors.push_back(field::required(at.path()));
    } else if (slash == std::string_view::npos) {
      has_plain = text != "*";
    } else {
      add_resource_pair(at, text.substr(0, slash), text.substr(slash + 1), all_parts, all_resources, findings);
    }
  }
  auto has = [&list](const char* text) { return std::ranges::find(list, Json(text)) != list.end(); };
  if (list.size() > 1 && has("*/*")) {
    findings.errors.push_back(
        field::invalid(resources.path(), list, "if '*/*' is present, must not specify other resources"));
  }
  if (has_plain && has("*")) {
    findings.errors.push_back(field::invalid(
        resources.path(), list, "if '*' is present, must not specify other resources without subresources"));
  }
}

}  // namespace kubeloop::apiserver
