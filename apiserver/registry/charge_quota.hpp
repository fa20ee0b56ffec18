// Counts new and grown objects against the ResourceQuotas of their namespace. First the plugin ResourceQuota refuses an
// object that does not fit (check_quota). Then, before the object is written, charge_quotas() adds it to status.used of
// every quota that applies to it, by compare-and-set, so that two creations never use the same remainder. Source:
// k8s.io/apiserver/pkg/admission/plugin/resourcequota.
#pragma once
#include <expected>
#include <memory>
#include <optional>
#include <string>

#include "apiserver/admission/plugins.hpp"
#include "apiserver/hub/hub_state.hpp"
#include "libs/api/quota/quota_item.hpp"

namespace kubeloop::apiserver {

struct QuotaCharge {
  std::string namespace_, resource, name;  // the object, as a denial names it
  api::QuotaItem item;
  std::optional<api::QuotaItem> before;  // of an update: what the object has used so far
};

// What the write uses of quotas; nothing when no quota can apply to it. Updates count for services, claims, and pods
// that are resized or get a deadline. Pure.
std::optional<QuotaCharge> quota_charge_of(const ObjectMap& objects, const AdmissionAttributes& attributes,
                                           WallTime now);

// What the charge adds to status.used of one quota; empty when the quota does not apply to it. The error is the text of
// the denial. Pure. Source: CheckRequest.
std::expected<api::Amounts, std::string> check_quota(const api::ResourceQuota& quota, const QuotaCharge& charge);

// What to charge for the write in `attributes`; null when no quota of the namespace applies, and for dry runs.
std::shared_ptr<const QuotaCharge> find_quota_charge(const ObjectMap& objects, const AdmissionAttributes& attributes,
                                                     WallTime now);

// Charges all quotas of the namespace; waits while another creation does so. 403 when the object no longer fits. If a
// later quota refuses, or the object's own write fails, the quota controller corrects what was charged already.
awaitable<Result<void>> charge_quotas(HubPtr hub, RequestPtr ctx, std::shared_ptr<const QuotaCharge> charge);

}  // namespace kubeloop::apiserver
