// The devices of the cluster as the allocator reads them: the slices that each node reaches, which devices claims hold
// or share, and the classes behind extended resources. Part of the snapshot; the cache keeps it up to date.
#pragma once
#include <expected>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>
#include <vector>

#include "libs/api/quota/amounts.hpp"
#include "libs/api/views/devices.hpp"
#include "libs/api/views/node.hpp"
#include "libs/base/kubernetes_release.hpp"

namespace kubeloop::scheduler {

// The feature gates that no field of an object stands for.
struct DeviceRules {
  explicit DeviceRules(KubernetesRelease release = {});

  bool backs_extended_resources;   // DRAExtendedResource
  bool has_binding_conditions;     // DRADeviceBindingConditions
  bool has_pool_order;             // DRAPoolOrder
  bool takes_all_in_alternatives;  // DRAAllInAlternatives
  bool fails_on_timeout;           // DRATimeoutIsError
  // False where no driver runs that could meet binding conditions. Allocations then have none.
  bool awaits_drivers = true;
};

// A ResourceSlice that remembers what selectors have said about its devices.
class KnownSlice {
 public:
  explicit KnownSlice(std::shared_ptr<const api::ResourceSlice> slice);

  const std::string& name() const { return slice_->metadata.name; }
  const api::ResourceSliceSpec& spec() const { return slice_->spec; }
  // "DRIVER/POOL"
  const std::string& pool_id() const { return pool_id_; }
  // "DRIVER/POOL/DEVICE"
  const std::string& id(std::size_t device) const { return ids_[device]; }
  // The error begins with "CEL compile error" or "CEL runtime error".
  std::expected<bool, std::string> matches(const std::string& expression, std::size_t device) const;
  // For a node that reaches the slice: false only if the device names other nodes.
  bool offers(std::size_t device, const api::Node& node) const;

 private:
  // Users choose the expressions. When there are more, the answers are forgotten.
  static constexpr std::size_t kMaxExpressions = 64;

  std::shared_ptr<const api::ResourceSlice> slice_;
  std::string pool_id_;
  std::vector<std::string> ids_;
  mutable std::unordered_map<std::string, std::vector<std::expected<bool, std::string>>> answers_;
};
using KnownSlices = std::vector<const KnownSlice*>;

// The newest generation of one pool, as a node sees it.
struct ReachedPool {
  std::string id;           // "DRIVER/POOL"
  KnownSlices slices;       // those with devices that the node reaches, by name
  KnownSlices all_slices;   // also those with counters, and with devices for other nodes
  bool is_complete = true;  // the driver has published all slices of this generation
  std::string flaw;         // why it is invalid, in words; "" = it is valid

  bool is_valid() const { return flaw.empty(); }
  bool is_usable() const { return is_complete && is_valid(); }
};

class DeviceIndex {
 public:
  DeviceRules rules;

  // `before` is null for an addition, `after` for a deletion.
  void apply(const api::ResourceSlice* before, const std::shared_ptr<const api::ResourceSlice>& after);
  void apply(const api::ResourceClaim* before, const std::shared_ptr<const api::ResourceClaim>& after);
  void apply(const api::DeviceClass* before, const std::shared_ptr<const api::DeviceClass>& after);
  // Counts the devices as held once more (1) or less (-1). A share that is held twice consumes only once.
  void hold(const api::DeviceAllocation& allocation, int change);

  // Whether a claim has the device for itself.
  bool is_held(const std::string& id) const { return holders_.contains(id); }
  bool is_held_or_shared(const std::string& id) const { return is_held(id) || shared_.contains(id); }
  // What the shares of the device consume together. Null if none consumes any capacity.
  const api::Amounts* consumed(const std::string& id) const;
  // The class whose devices provide this extended resource, or null.
  const api::DeviceClass* class_of_resource(std::string_view resource) const;

  // device_pools.cpp. The slices with devices that the node reaches, of any generation.
  KnownSlices slices_of(const api::Node& node) const;
  // In the order of the search: by driver and name, but those with binding conditions last.
  std::vector<ReachedPool> pools_of(const api::Node& node) const;

 private:
  using Slices = std::map<std::string, std::shared_ptr<const KnownSlice>>;  // by name
  using Classes = std::map<std::string, std::shared_ptr<const api::DeviceClass>>;
  struct SharedDevice {
    std::map<std::string, int> holders;  // by shareID
    api::Amounts consumed;
  };

  void hold_share(const api::AllocatedDevice& share, int change);
  // device_pools.cpp. No value if a newer generation is elsewhere.
  std::optional<ReachedPool> pool_with(const std::string& id, KnownSlices reached) const;
  void check_counters_of(const std::string& pool);

  std::map<std::string, Slices> by_node_;  // "" has those that name no node
  std::map<std::string, Slices> by_pool_;
  std::set<std::string> broken_counter_pools_;  // incomplete or invalid; every node sees a pool that has counters
  std::unordered_map<std::string, int> holders_;
  std::unordered_map<std::string, SharedDevice> shared_;
  std::map<std::string, Classes, std::less<>> by_resource_;
};

// How the claims of a pod get their devices on the chosen node.
struct DevicePlan {
  struct Step {
    std::string claim_key;
    std::shared_ptr<const api::ResourceClaim> claim;
    api::DeviceAllocation allocation;  // empty if the claim has one already
    std::string allocation_json;       // the whole of status.allocation; "" if the claim has one already
    // Only for the claim that the scheduler creates for extended resources: which container gets which request.
    std::vector<api::ExtendedResourceRequest> mappings;

    bool creates_claim() const { return !mappings.empty(); }
  };
  std::vector<Step> steps;
  std::string node;
  bool is_undone_on_failure = false;  // the pod gives up its reservations if it is not bound
};

}  // namespace kubeloop::scheduler
