// Watches the kinds that quotas count, and writes the status of each ResourceQuota whose usage or spec has changed.
#include "controller-manager/controllers/resourcequota/reconciler.hpp"
#include "controller-manager/controllers/factories.hpp"

#include <algorithm>

#include "controller-manager/framework/object_index.hpp"
#include "libs/api/schema/schema.hpp"
#include "libs/base/planted.hpp"

namespace kubeloop::controller_manager {
namespace {

// The hub updates the quota just before it creates the object, so our count may still lack the object. Trust the count
// only when the quota has not changed for this long.
constexpr Duration kSettle = std::chrono::milliseconds(250);
constexpr Duration kQuotaSyncPoll = std::chrono::milliseconds(50);
constexpr const char* kRecountKey = "recount";  // keys of quotas have a slash

const api::KindInfo* find_kind(const std::string& resource) {
  for (const auto& kind : api::Schema::builtin().kinds()) {
    if (kind->is_served && kind->is_namespaced && kind->group_resource() == resource) return kind.get();
  }
  return nullptr;
}

// The group of a custom kind has a dot.
bool may_be_custom(const std::string& resource) {
  return std::ranges::count(resource, '.') >= 2;
}

bool is_claim(const std::string& resource) {
  return resource == api::kPersistentVolumeClaims.plural || resource == api::kDeviceClaimsResource;
}

}  // namespace

ResourceQuotas::ResourceQuotas(const ControllerContext& context)
    : PlanController(context, {"resourcequota_primary", "", context.options.concurrent_quota_syncs}) {
  updates(quotas_);
  queue_.add_after(kRecountKey, context.options.quota_recount_period, client::Cause());
  quotas_.add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    on_quota_change(before, after, revision);
  });
  read(informers_.pods).add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    const auto& metadata = (after ? after : before)->metadata;
    auto item = [&] { return item_of_pod(after); };
    if (!on_object_change("pods", metadata, after ? ItemMaker(item) : nullptr)) return;
    recount_extended_claim(after ? *after : *before);
    enqueue_quotas(metadata.namespace_, revision);
  });
  read(informers_.services).add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    const auto& metadata = (after ? after : before)->metadata;
    auto item = [&] { return api::quota_item_of_service(*after); };
    if (on_object_change("services", metadata, after ? ItemMaker(item) : nullptr))
      enqueue_quotas(metadata.namespace_, revision);
  });
  if (!api::FeatureGates(context.env.release).is_on("DRAExtendedResource")) return;
  device_classes_ = &read(informers_.of<api::DeviceClass>(api::kDeviceClasses));
  device_classes_->add_handler([this](const auto& before, const auto& after, std::uint64_t revision) {
    const auto resource_of = [](const auto& one) { return one ? one->spec.extendedResourceName : ""; };
    if (resource_of(before) != resource_of(after)) queue_.add(kRecountKey, revision);
  });
}

api::QuotaItem ResourceQuotas::item_of_pod(const std::shared_ptr<const api::Pod>& pod) const {
  auto item = api::quota_item_of_pod(pod, wall());
  if (device_classes_ != nullptr) api::add_implicit_resources(item);
  return item;
}

api::QuotaItem ResourceQuotas::item_of(const std::string& resource, const CountedObject& object) const {
  if (!is_claim(resource)) return api::quota_item_of_object(resource);
  const auto decoded = []<class T>(const api::RawJson& part, T empty) {
    return api::decode_view<T>(part.text).value_or(empty);
  };
  if (resource == api::kDeviceClaimsResource) {
    return api::quota_item_of_device_claim(object.metadata, decoded(object.spec, api::ResourceClaimSpec()),
                                           surroundings(object.metadata.namespace_), wall());
  }
  return api::quota_item_of_claim({object.metadata, decoded(object.spec, api::PersistentVolumeClaimSpec()),
                                   decoded(object.status, api::PersistentVolumeClaimStatus())});
}

api::ClaimSurroundings ResourceQuotas::surroundings(const std::string& namespace_) const {
  api::ClaimSurroundings around;
  around.find_class = [this](const std::string& name) {
    return device_classes_ != nullptr ? device_classes_->find(name) : nullptr;
  };
  around.find_pod = [this, namespace_](const std::string& name) {
    return informers_.pods.find(namespace_ + "/" + name);
  };
  around.has_claim = [this, namespace_](const auto& matches) {
    const auto& claims = kinds_.at(std::string(api::kDeviceClaimsResource))->objects();
    return std::ranges::any_of(in_namespace(claims, namespace_),
                               [&](const auto& entry) { return matches(entry.second->metadata); });
  };
  return around;
}

void ResourceQuotas::recount_extended_claim(const api::Pod& pod) {
  const auto& named = pod.status.extendedResourceClaimStatus;
  if (!named) return;
  const auto kind = kinds_.find(std::string(api::kDeviceClaimsResource));
  if (kind == kinds_.end()) return;
  if (const auto claim = kind->second->find(pod.metadata.namespace_ + "/" + named->resourceClaimName)) {
    on_object_change(kind->first, claim->metadata, [&] { return item_of(kind->first, *claim); });
  }
}

std::set<std::string> ResourceQuotas::kinds_counted_by(const api::ResourceQuota& quota) const {
  auto kinds = counted_kinds(quota.spec);
  if (device_classes_ != nullptr && api::limits_extended_resources(quota.spec)) {
    kinds.emplace(api::kDeviceClaimsResource);
  }
  return kinds;
}

void ResourceQuotas::enqueue_quotas(const std::string& namespace_, client::Cause cause) {
  for (const auto& key : ledger_.quotas_of(namespace_)) queue_.add_after(key, kSettle, cause);
}

void ResourceQuotas::on_quota_change(const QuotaPtr& before, const QuotaPtr& after, client::Cause cause) {
  auto key = client::key_of(after ? *after : *before);
  if (!after) {
    ledger_.close(key);
    seen_.erase(key);
    return;
  }
  auto& seen = seen_[key];
  seen.revision = after->metadata.resourceVersion;
  seen.at = context_.env.clock.now();
  bool is_same = before && before->spec == after->spec && before->metadata.uid == after->metadata.uid;
  if (!is_same || is_status_stale(*after)) {
    count(key, *after);
    queue_.add(key, cause);
  } else {
    queue_.add_after(key, kSettle, cause);
  }
}

bool ResourceQuotas::on_object_change(const std::string& resource, const api::ObjectMeta& metadata,
                                      const ItemMaker& make_item) {
  if (!ledger_.has_quotas(metadata.namespace_)) return false;
  auto object = resource + "/" + metadata.name;
  if (make_item) {
    ledger_.put(metadata.namespace_, object, make_item());
  } else if (!is_planted("quota-never-given-back")) {
    ledger_.drop(metadata.namespace_, object);
  }
  return true;
}

void ResourceQuotas::count(const std::string& key, const api::ResourceQuota& quota) {
  const auto& namespace_ = quota.metadata.namespace_;
  ledger_.open(key, quota.spec);
  for (const auto& [pod_key, pod] : in_namespace(informers_.pods.objects(), namespace_)) {
    ledger_.put_for(key, "pods/" + pod->metadata.name, item_of_pod(pod));
  }
  for (const auto& [service_key, service] : in_namespace(informers_.services.objects(), namespace_)) {
    ledger_.put_for(key, "services/" + service->metadata.name, api::quota_item_of_service(*service));
  }
  for (const auto& resource : kinds_counted_by(quota)) {
    watch_kind(resource);
    if (const auto kind = kinds_.find(resource); kind != kinds_.end()) {
      for (const auto& [object_key, object] : in_namespace(kind->second->objects(), namespace_)) {
        ledger_.put_for(key, resource + "/" + object->metadata.name, item_of(resource, *object));
      }
    } else if (const auto& custom = custom_kinds_.at(resource)) {
      for (const auto& [object_key, object] : in_namespace(custom->objects().objects(), namespace_)) {
        ledger_.put_for(key, resource + "/" + object->metadata.name, api::quota_item_of_object(resource));
      }
    }
  }
}

void ResourceQuotas::watch_kind(const std::string& resource) {
  if (kinds_.contains(resource) || custom_kinds_.contains(resource)) return;
  const auto* kind = find_kind(resource);
  if (!kind) {
    custom_kinds_[resource] = nullptr;
    if (!may_be_custom(resource)) return;
    discovery_.watch_definitions();
    discovery_.note_change();
    return;
  }
  const auto it = kinds_.try_emplace(resource).first;
  api::Resource watched{kind->group, kind->version, kind->plural, kind->kind, kind->is_namespaced};
  client::ListOptions options;
  options.metadata_only = !is_claim(resource);
  it->second = std::make_shared<Objects>(context_.env, context_.client, watched, options);
  it->second->add_handler([this, resource](const auto& before, const auto& after, std::uint64_t revision) {
    const auto& metadata = (after ? after : before)->metadata;
    auto item = [&] { return item_of(resource, *after); };
    bool is_counted = on_object_change(resource, metadata, after ? ItemMaker(item) : nullptr);
    // Updates matter only for claims, which can grow. Of other kinds only the number of objects is limited.
    bool may_differ = !before || !after || is_claim(resource);
    if (is_counted && may_differ) enqueue_quotas(metadata.namespace_, revision);
  });
  context_.tasks.spawn("quota: " + resource, it->second->run());
}

void ResourceQuotas::follow_custom_kinds() {
  std::map<std::string, const ServedKind*> served;
  for (const auto& kind : discovery_.kinds().all) {
    if (kind.is_preferred && kind.is_namespaced && kind.supports("watch")) served[kind.group_resource()] = &kind;
  }
  std::set<std::string> changed;
  for (auto& [resource, watch] : custom_kinds_) {
    const ServedKind* kind = served.contains(resource) ? served.at(resource) : nullptr;
    const bool is_right = watch ? kind && kind->is_same_resource(watch->kind()) : !kind;
    if (is_right) continue;
    changed.insert(resource);
    if (watch) std::exchange(watch, nullptr)->stop();
    if (kind) watch_custom_kind(*kind);
  }
  if (changed.empty()) return;
  for (const auto& [key, quota] : quotas_.objects()) {
    const auto counted = counted_kinds(quota->spec);
    if (std::ranges::none_of(counted, [&](const auto& resource) { return changed.contains(resource); })) continue;
    count(key, *quota);
    queue_.add(key, client::Cause());
  }
}

void ResourceQuotas::watch_custom_kind(const ServedKind& kind) {
  const std::string resource = kind.group_resource();
  auto handler = [this, resource](const auto& before, const auto& after, std::uint64_t revision) {
    if (before && after) return;
    const auto& metadata = (after ? after : before)->metadata;
    auto item = [&] { return api::quota_item_of_object(resource); };
    if (on_object_change(resource, metadata, after ? ItemMaker(item) : nullptr))
      enqueue_quotas(metadata.namespace_, revision);
  };
  custom_kinds_.at(resource) = KindWatch::start(context_, "quota: " + resource, kind, std::move(handler));
}

bool ResourceQuotas::is_watching(const api::ResourceQuota& quota) const {
  for (const auto& resource : kinds_counted_by(quota)) {
    if (const auto kind = kinds_.find(resource); kind != kinds_.end()) {
      if (!kind->second->is_synced()) return false;
      continue;
    }
    const auto custom = custom_kinds_.find(resource);
    if (custom == custom_kinds_.end()) return false;
    // A kind that has just been defined may have objects already.
    if (!custom->second && may_be_custom(resource) && discovery_.is_outdated()) return false;
    if (custom->second && !custom->second->objects().is_synced()) return false;
  }
  return true;
}

Effects ResourceQuotas::plan(const std::string& key) {
  if (key == kRecountKey) {
    for (const auto& [name, quota] : quotas_.objects()) {
      count(name, *quota);
      queue_.add(name, client::Cause());
    }
    again_unless_idle(kRecountKey, context_.options.quota_recount_period, [this] { return quotas_.objects().empty(); });
    return {};
  }
  const auto quota = quotas_.find(key);
  if (!quota) return {};
  Effects effects;
  effects.decide(decide_about_quota(*quota));
  if (!is_watching(*quota)) return effects.again_within(kQuotaSyncPoll);
  const Duration unchanged_for = context_.env.clock.now() - seen_[key].at;
  if (!is_status_stale(*quota) && unchanged_for < kSettle) return effects.again_within(kSettle - unchanged_for);
  const auto change = status_patch(*quota, ledger_.used(key));
  if (change) effects.add(Write::update(api::kResourceQuotas, quota->metadata, *change, "status"));
  return effects;
}

std::unique_ptr<Controller> make_resource_quotas(const ControllerContext& context) {
  return std::make_unique<ResourceQuotas>(context);
}

}  // namespace kubeloop::controller_manager
