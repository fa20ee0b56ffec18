// What the annotations of an Ingress do to a request: redirects, lists of allowed clients, and canaries.
// Source: the documentation of ingress-nginx.
#include <fmt/format.h>

#include <algorithm>

#include "kubelet-sim/traffic/ingress.hpp"
#include "libs/api/ingress_rules.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::traffic {
namespace {

int nginx_number(const api::Ingress& ingress, std::string_view name) {
  return parse_number<int>(nginx_annotation(ingress, name)).value_or(0);
}

IngressRoute ingress_redirect(const api::Ingress& ingress, int status, std::string location) {
  auto reason = fmt::format("Ingress {} redirects to {} with {}", full_name(ingress.metadata), location, status);
  return {{Outcome::kReached, std::move(reason)}, status, "", std::move(location)};
}

// `kind` is "permanent-redirect" or "temporal-redirect".
std::optional<IngressRoute> redirect_by_annotation(const api::Ingress& ingress, const IngressRequest& request,
                                                   const std::string& kind, int usual_status) {
  auto location = nginx_annotation(ingress, kind);
  if (location.empty()) return std::nullopt;
  constexpr std::string_view kVariable = "$request_uri";
  if (const auto at = location.find(kVariable); at != location.npos)
    location.replace(at, kVariable.size(), request.target);
  const int status = nginx_number(ingress, kind + "-code");
  return ingress_redirect(ingress, status >= 300 && status <= 308 ? status : usual_status, std::move(location));
}

// `ranges`: addresses and networks, with commas between them.
bool is_in_source_ranges(const std::string& ip, const std::string& ranges) {
  return std::ranges::any_of(split(ranges, ','), [&](std::string_view one) {
    one = trim(one);
    return one == ip || is_in_network(ip, one);
  });
}

std::string_view cookie_value(const http::Headers& headers, const std::string& name) {
  for (const auto header : headers.all("Cookie")) {
    for (auto cookie : split(header, ';')) {
      cookie = trim(cookie);
      if (cookie.starts_with(name + "=")) return cookie.substr(name.size() + 1);
    }
  }
  return "";
}

std::optional<bool> always_or_never(std::string_view word) {
  return word == "always" || word == "never" ? std::optional(word == "always") : std::nullopt;
}

// Nothing if the header leaves it open.
std::optional<bool> header_asks_for_canary(const api::Ingress& canary, const std::string& given) {
  const auto value = nginx_annotation(canary, "canary-by-header-value");
  const auto pattern = nginx_annotation(canary, "canary-by-header-pattern");
  if (value.empty() && pattern.empty()) return always_or_never(given);
  if (!value.empty()) return given == value ? std::optional(true) : std::nullopt;
  const auto expression = RegularExpression::parse_perl(pattern, false);
  return expression && expression->matches(given) ? std::optional(true) : std::nullopt;
}

}  // namespace

std::string nginx_annotation(const api::Ingress& ingress, std::string_view name) {
  const auto& annotations = ingress.metadata.annotations;
  const auto found = annotations.find(concatenated({api::kNginxAnnotationPrefix, name}));
  return found == annotations.end() ? "" : std::string(trim(found->second));
}

bool nginx_flag(const api::Ingress& ingress, std::string_view name, bool otherwise) {
  const auto word = to_lower(nginx_annotation(ingress, name));
  return word == "true" || word == "1" || (otherwise && word != "false" && word != "0");
}

std::optional<IngressRoute> redirect_from_root(const Cluster& cluster, const IngressRequest& request) {
  if (request.path() != "/") return std::nullopt;
  const auto host = request.host_name();
  const bool is_named = ingress_with_host(cluster, host) != nullptr;
  auto fits = [&](const auto& rule) { return is_named ? fits_ingress_host(rule.host, host) : rule.host.empty(); };
  for (const auto& [key, ingress] : cluster.ingresses.all()) {
    const auto root = nginx_annotation(*ingress, "app-root");
    if (!root.starts_with('/') || !has_existing_class(cluster, *ingress) || nginx_flag(*ingress, "canary")) continue;
    if (std::ranges::any_of(ingress->spec.rules, fits))
      return ingress_redirect(*ingress, 302, (request.is_https ? "https://" : "http://") + request.host + root);
  }
  return std::nullopt;
}

std::optional<IngressRoute> answer_by_annotations(const api::Ingress& ingress, const IngressRequest& request,
                                                  bool has_tls) {
  if (auto found = redirect_by_annotation(ingress, request, "temporal-redirect", 302)) return found;
  if (auto found = redirect_by_annotation(ingress, request, "permanent-redirect", 301)) return found;
  const bool needs_https =
      nginx_flag(ingress, "force-ssl-redirect") || (has_tls && nginx_flag(ingress, "ssl-redirect", true));
  if (needs_https && !request.is_https && request.can_use_https)
    return ingress_redirect(ingress, 308,
                            "https://" + request.host_name() + (request.target == "/" ? "" : request.target));
  auto allowed = nginx_annotation(ingress, "allowlist-source-range");
  if (allowed.empty()) allowed = nginx_annotation(ingress, "whitelist-source-range");
  const auto denied = nginx_annotation(ingress, "denylist-source-range");
  const bool is_denied = !denied.empty() && is_in_source_ranges(request.client_ip, denied);
  if (!is_denied && (allowed.empty() || is_in_source_ranges(request.client_ip, allowed))) return std::nullopt;
  auto reason = fmt::format("Ingress {} {} {}, and the client is {}", full_name(ingress.metadata),
                            is_denied ? "denies" : "allows only", is_denied ? denied : allowed, request.client_ip);
  return IngressRoute{{Outcome::kRejected, std::move(reason)}, 403};
}

std::string why_canary(const api::Ingress& canary, const IngressRequest& request) {
  if (const auto name = nginx_annotation(canary, "canary-by-header"); !name.empty() && request.headers.has(name)) {
    const auto asks = header_asks_for_canary(canary, std::string(request.headers.get(name)));
    if (asks) return *asks ? "because of the header " + name : "";
  }
  if (const auto name = nginx_annotation(canary, "canary-by-cookie"); !name.empty()) {
    const auto asks = always_or_never(cookie_value(request.headers, name));
    if (asks) return *asks ? "because of the cookie " + name : "";
  }
  const int weight = nginx_number(canary, "canary-weight");
  const int total = std::max(100, nginx_number(canary, "canary-weight-total"));
  if (weight <= 0 || request.draw(static_cast<std::uint64_t>(total)) >= static_cast<std::uint64_t>(weight)) return "";
  return fmt::format("like {} of {} requests", std::min(weight, total), total);
}

}  // namespace kubeloop::kubelet_sim::traffic
