// /healthz, /livez and /readyz with their checks, and /version.
#include "apiserver/endpoints/endpoints.hpp"

#include <fmt/core.h>

#include <algorithm>
#include <array>
#include <set>

#include "apiserver/request/responses.hpp"
#include "apiserver/system/background.hpp"
#include "libs/base/node_mode.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {


}  // namespace

// `etcd` is our store: clients and manifests ask for it by that name.
std::vector<HealthCheck> health_checks(const HubState& hub, std::string_view root) {
  std::vector<HealthCheck> out;
  auto add = [&](std::string name, std::string failure) {
    HealthCheck check;
    check.name = std::move(name);
    check.failure = std::move(failure);
    out.push_back(std::move(check));
  };
  const auto store = hub.store.write_error();
  const auto store_failure = store.empty() ? "" : "the store accepts no writes: " + store;
  const bool is_ready = root == "readyz";
  add("ping", "");
  add("log", "");
  add("etcd", root == "livez" ? "" : store_failure);
  if (is_ready) add("etcd-readiness", store_failure);
  if (is_ready) add("informer-sync", hub.serving.is_started ? "" : "the store is still being read");
  for (const auto& part : kSystemParts) {
    for (const char* check : part.checks) {
      const bool is_finished =
          std::ranges::find(hub.serving.finished_checks, check) != hub.serving.finished_checks.end();
      add(check, is_finished ? "" : "not finished");
    }
  }
  if (is_ready) add("shutdown", hub.serving.is_stopping ? "process is shutting down" : "");
  return out;
}

namespace {

http::Response answer(const std::vector<HealthCheck>& checks, std::string_view root, const RequestContext& ctx) {
  std::set<std::string, std::less<>> excluded;
  for (const auto& [name, value] : ctx.url.query) {
    if (name == "exclude") excluded.insert(value);
  }
  std::string body;
  bool has_failed = false;
  for (const auto& check : checks) {
    if (excluded.erase(check.name) > 0) {
      body += fmt::format("[+]{} excluded: ok\n", check.name);
    } else if (check.failure.empty()) {
      body += fmt::format("[+]{} ok\n", check.name);
    } else {
      has_failed = true;
      body += fmt::format("[-]{} failed: {}\n", check.name, check.failure);
    }
  }
  if (!excluded.empty()) {
    std::string names;
    for (const auto& name : excluded) names += (names.empty() ? "" : ",") + fmt::format("\"{}\"", name);
    body += fmt::format("warn: some health checks cannot be excluded: no matches for {}\n", names);
  }
  if (has_failed) return text_response(500, body + fmt::format("{} check failed\n", root));
  bool is_verbose = ctx.url.has("verbose");
  return text_response(200, is_verbose ? body + fmt::format("{} check passed\n", root) : "ok");
}

http::Response version(const RequestContext& ctx) {
  const NodeMode* node = node_mode();
  const KubernetesRelease release = ctx.schema->gates().release();
  const std::string shown = node && !node->version.empty() ? node->version : release.build();
  const auto numbers = split(shown, '.');
  auto json =
      fmt::format(R"({{"major":"1","minor":"{}","emulationMajor":"1","emulationMinor":"{}",)"
                  R"("minCompatibilityMajor":"1","minCompatibilityMinor":"{}",)"
                  R"("gitVersion":"{}","gitCommit":"","gitTreeState":"clean",)"
                  R"("buildDate":"2026-01-01T00:00:00Z","goVersion":"","compiler":"c++","platform":"linux/amd64"}})",
                  numbers.size() > 2 ? std::string(numbers[1]) : std::to_string(release.minor), release.minor,
                  release.minor - 1, shown);
  return http::Response(200, "application/json", indent_json(json));
}

}  // namespace

std::optional<http::Response> serve_health(HubState& hub, const RequestContext& ctx) {
  const auto& segments = ctx.url.segments;
  if (segments.empty()) return std::nullopt;
  const auto& root = segments[0];
  const bool is_read = ctx.request.method == "GET" || ctx.request.method == "HEAD";
  if (root == "version" && segments.size() == 1 && is_read) return version(ctx);
  if (root != "healthz" && root != "livez" && root != "readyz") return std::nullopt;
  auto checks = health_checks(hub, root);
  if (segments.size() == 1) return answer(checks, root, ctx);
  std::string name = segments[1];
  for (std::size_t i = 2; i < segments.size(); ++i) name += "/" + segments[i];
  std::erase_if(checks, [&](const HealthCheck& check) { return check.name != name; });
  if (checks.empty()) return page_not_found();
  return answer(checks, root, ctx);
}

}  // namespace kubeloop::apiserver
