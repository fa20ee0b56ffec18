// The part of NodeAgent that keeps the node's Lease. Follows component-helpers' apimachinery/lease/controller.go.
#include <algorithm>
#include <nlohmann/json.hpp>

#include "kubelet-sim/kubelet/node/node_agent.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/base/ticks.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using nlohmann::json;

constexpr const char* kLeaseNamespace = "kube-node-lease";
constexpr int kRenewalSteps = 50;  // in a period
constexpr int kRenewAttempts = 5;

// The text of a member of the lease's spec, which servers write last; empty when it is not found there.
std::string_view spec_member(std::string_view lease, std::string_view quoted_name) {
  const auto at = lease.find(quoted_name, lease.rfind('{'));
  if (at == lease.npos) return {};
  const auto rest = lease.substr(at + quoted_name.size());
  return rest.substr(0, rest.find('"'));
}

// Returns the lease with a new renewTime and the node as its holder, or "" when it cannot be parsed. Usually only the
// time differs, and it is replaced in the text, without parsing.
std::string renewed(const std::string& lease, const std::string& holder, const std::string& now) {
  const auto before = spec_member(lease, R"("renewTime":")");
  if (!before.empty() && spec_member(lease, R"("holderIdentity":")") == holder) {
    return concatenated(
        {{lease.data(), before.data()}, now, {before.data() + before.size(), lease.data() + lease.size()}});
  }
  json document = json::parse(lease, nullptr, false);
  if (!document.is_object()) return "";
  document["spec"]["holderIdentity"] = holder;
  document["spec"]["renewTime"] = now;
  return document.dump();
}

}  // namespace

std::string NodeAgent::lease_object() const {
  json lease = json::object();
  lease["apiVersion"] = "coordination.k8s.io/v1";
  lease["kind"] = "Lease";
  lease["metadata"]["name"] = context_.profile.name;
  lease["metadata"]["namespace"] = kLeaseNamespace;
  if (node_) {
    json owner = json::object();
    owner["apiVersion"] = "v1";
    owner["kind"] = "Node";
    owner["name"] = context_.profile.name;
    owner["uid"] = node_->metadata.uid;
    lease["metadata"]["ownerReferences"].push_back(std::move(owner));
  }
  lease["spec"]["holderIdentity"] = context_.profile.name;
  lease["spec"]["leaseDurationSeconds"] =
      std::chrono::duration_cast<std::chrono::seconds>(context_.timings.lease_duration).count();
  lease["spec"]["renewTime"] = api::format_micro_time(context_.env.clock.wall());
  return lease.dump();
}

awaitable<void> NodeAgent::keep_lease() {
  co_await ensure_lease();
  // Spread the nodes' renewals over the period, but let some renew together: the API server then writes and sends them
  // in one go, which halves the CPU that idle nodes cost.
  const Duration step = context_.timings.lease_renew / kRenewalSteps;
  Rng rng = context_.env.rng.fork("lease");
  Instant next = context_.env.clock.now() + step * (1 + static_cast<int>(rng.below(kRenewalSteps)));
  next -= next.time_since_epoch() % step;
  IdleTicks ticks(context_.env.clock, context_.timings.lease_renew, [this] { return skip_renewal(); },
                  {.catch_up = [this](const auto& rings) { renewal_->skip(context_.env.clock.wall_at(rings.last)); }});
  for (;;) {
    next = co_await ticks.sleep_from(next);
    const Instant began = context_.env.clock.now();
    if (renewal_ != nullptr) {
      if (auto settled = renewal_->take_settled_object(); !settled.empty()) lease_ = std::move(settled);
      renewal_->note_sending();
    }
    const bool has_renewed = co_await renew_lease();
    if (has_renewed && renewal_ != nullptr) renewal_->note_success(context_.env.clock.now() - began);
    next = std::max(next + context_.timings.lease_renew, context_.env.clock.now());
  }
}

bool NodeAgent::skip_renewal() {
  if (renewal_ == nullptr || !renewal_->skip(context_.env.clock.wall())) return false;
  renewal_->note_steady(context_.env.clock.changes(), context_.timings.lease_renew);
  return true;
}

void NodeAgent::skip_heartbeats(api::Heartbeats& heartbeats) {
  renewal_ = &heartbeats.of_lease(kLeaseNamespace, context_.profile.name);
  report_ = &heartbeats.of_node(context_.profile.name);
  // They may be those of the kubelet before.
  renewal_->interrupt();
  report_->interrupt();
}

awaitable<void> NodeAgent::ensure_lease() {
  Duration delay = context_.timings.lease_retry_first;
  for (;;) {
    std::string body = lease_object();
    auto created = co_await context_.client.create(api::kLeases, kLeaseNamespace, std::move(body), client::Cause());
    if (created) {
      lease_ = std::move(*created);
      co_return;
    }
    if (created.error().code() == 409) {
      // It exists from an earlier start. Renew it immediately, or the node would count as dead until the next period.
      lease_.clear();
      co_await renew_lease();
      co_return;
    }
    co_await sleep_for(context_.env, delay);
    delay = std::min(delay * 2, context_.timings.lease_retry_last);
  }
}

awaitable<bool> NodeAgent::renew_lease() {
  const auto& name = context_.profile.name;
  for (int attempt = 0; attempt < kRenewAttempts; ++attempt) {
    if (lease_.empty()) {
      auto found = co_await context_.client.get(api::kLeases, kLeaseNamespace, name, client::Cause());
      if (!found && found.error().code() == 404) {
        std::string body = lease_object();
        auto created = co_await context_.client.create(api::kLeases, kLeaseNamespace, std::move(body), client::Cause());
        if (created) lease_ = std::move(*created);
        co_return created.has_value();
      }
      if (!found) co_return false;
      lease_ = std::move(*found);
    }
    std::string body = renewed(lease_, name, api::format_micro_time(context_.env.clock.wall()));
    if (body.empty()) {
      lease_.clear();
      continue;
    }
    auto updated =
        co_await context_.client.update(api::kLeases, kLeaseNamespace, name, std::move(body), client::Cause());
    if (updated) {
      lease_ = std::move(*updated);
      co_return true;
    }
    if (updated.error().code() != 409 && updated.error().code() != 404) {
      context_.env.log.warning("lease of node {}: {}", name, updated.error().message());
      co_return false;
    }
    lease_.clear();
  }
  co_return false;
}

}  // namespace kubeloop::kubelet_sim
