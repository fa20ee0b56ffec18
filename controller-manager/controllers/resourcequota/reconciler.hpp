// The resource quota controller: maintains the status of every ResourceQuota, which the API server consults before it
// admits an object. The API server adds the usage of new objects itself; this controller subtracts deleted ones,
// applies a changed spec, and recounts everything every five minutes. Source: Kubernetes' resource quota controller.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>

#include "controller-manager/controllers/resourcequota/plan.hpp"
#include "controller-manager/framework/kind_follower.hpp"
#include "controller-manager/framework/plan_controller.hpp"
#include "libs/api/quota/device_quota.hpp"
#include "libs/api/views/storage.hpp"

namespace kubeloop::controller_manager {

// Only claims are watched with more than their metadata.
struct CountedObject {
  api::ObjectMeta metadata;
  api::RawJson spec, status;
};
BOOST_DESCRIBE_STRUCT(CountedObject, (), (metadata, spec, status))

class ResourceQuotas final : public PlanController {
 public:
  explicit ResourceQuotas(const ControllerContext& context);

 private:
  using QuotaPtr = std::shared_ptr<const api::ResourceQuota>;
  // All objects of a kind that quotas count. Only those of claims have more than metadata, because the storage that
  // claims request can be limited, too.
  using Objects = Informer<CountedObject>;
  // The quota's current revision and when it was first seen.
  struct Seen {
    std::string revision;
    Instant at{};
  };

  Effects plan(const std::string& key) override;

  using ItemMaker = std::function<api::QuotaItem()>;

  // Updates the usage for one object event; `make_item` is null for a deletion. Returns false if its namespace has no
  // quotas.
  bool on_object_change(const std::string& resource, const api::ObjectMeta& metadata, const ItemMaker& make_item);
  void on_quota_change(const QuotaPtr& before, const QuotaPtr& after, client::Cause cause);
  api::QuotaItem item_of_pod(const std::shared_ptr<const api::Pod>& pod) const;
  api::QuotaItem item_of(const std::string& resource, const CountedObject& object) const;
  api::ClaimSurroundings surroundings(const std::string& namespace_) const;
  // What the claim for a pod's extended resources uses depends on that pod.
  void recount_extended_claim(const api::Pod& pod);
  // counted_kinds(), and ResourceClaims if the quota limits an extended resource that devices may provide.
  std::set<std::string> kinds_counted_by(const api::ResourceQuota& quota) const;
  // Recounts a quota from scratch, and watches the kinds that it limits.
  void count(const std::string& key, const api::ResourceQuota& quota);
  void watch_kind(const std::string& resource);
  // Starts and stops the informers of custom kinds as discovery says.
  void follow_custom_kinds();
  void watch_custom_kind(const ServedKind& kind);
  bool is_watching(const api::ResourceQuota& quota) const;
  // Queues the namespace's quotas for a delayed sync after its usage has changed.
  void enqueue_quotas(const std::string& namespace_, client::Cause cause);

  Informer<api::ResourceQuota>& quotas_ = informers_.of<api::ResourceQuota>(api::kResourceQuotas);
  Informer<api::DeviceClass>* device_classes_ = nullptr;  // null without the gate DRAExtendedResource
  QuotaLedger ledger_;
  std::map<std::string, std::shared_ptr<Objects>> kinds_;  // built-in ones, by "deployments.apps"
  // All others that a quota has named, by "widgets.example.com"; null while the kind is not served.
  std::map<std::string, std::shared_ptr<KindWatch>> custom_kinds_;
  KindFollower discovery_{context_, [this] { follow_custom_kinds(); }};
  std::map<std::string, Seen> seen_;
};

}  // namespace kubeloop::controller_manager
