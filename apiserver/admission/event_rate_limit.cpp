// EventRateLimit: refuses writes of events that come faster than its limits allow. Source:
// plugin/pkg/admission/eventratelimit.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "apiserver/admission/optional_plugin.hpp"
#include "apiserver/hub/hub_state.hpp"
#include "libs/api/status.hpp"

namespace kubeloop::apiserver {
namespace {

std::string event_bucket_key(const EventLimit& limit, const AdmissionAttributes& a) {
  if (limit.type == "Server") return "";
  if (limit.type == "Namespace") return a.namespace_;
  if (limit.type == "User") return a.user->name;
  std::string key;
  for (const char* field : {"component", "host"}) key += text_at(member(*a.object, "source"), field);
  for (const char* field : {"kind", "namespace", "name", "uid", "apiVersion"}) {
    key += text_at(member(*a.object, "involvedObject"), field);
  }
  return key;
}

bool take_event_token(EventLimit& limit, const std::string& key, Instant now) {
  double tokens = limit.burst;
  if (const auto* bucket = limit.buckets.find(key, now)) {
    const std::chrono::duration<double> elapsed = now - bucket->counted_at;
    tokens = std::min(limit.burst, bucket->tokens + elapsed.count() * limit.per_second);
  }
  if (tokens < 1) return false;
  limit.buckets.put(key, {.tokens = tokens - 1, .counted_at = now});
  return true;
}

class EventRateLimit final : public OptionalPlugin {
 public:
  std::string_view name() const override { return "EventRateLimit"; }
  bool may_mutate() const override { return false; }

  Result<void> validate(const AdmissionAttributes& a, const AdmissionContext& context) const override {
    // As in Kubernetes, events that are written through events.k8s.io do not count.
    if (!creates_or_updates(a) || !a.is_for("events") || !a.requested->group.empty() || a.is_dry_run) return {};
    std::vector<std::string> reached;
    for (const auto& limit : context.options.admission->event_limits) {
      const auto key = event_bucket_key(*limit, a);
      if (take_event_token(*limit, key, context.hub.env.clock.now())) continue;
      reached.push_back(fmt::format("limit reached on type {} for key {}", limit->type, key));
    }
    if (reached.empty()) return {};
    const auto text = reached.size() == 1 ? reached[0] : fmt::format("[{}]", fmt::join(reached, ", "));
    return failure(api::too_many_requests("Too many requests: " + text, 0));
  }
};

}  // namespace

std::unique_ptr<AdmissionPlugin> make_event_rate_limit() {
  return std::make_unique<EventRateLimit>();
}

}  // namespace kubeloop::apiserver
