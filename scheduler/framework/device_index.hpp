// The devices of the cluster as the allocator reads them: the slices that each node reaches, and which devices claims
// hold. Part of the snapshot; the cache keeps it up to date.
#pragma once
#include <expected>
#include <map>
#include <memory>
#include <string>
#include <unordered_map>
#include <vector>

#include "libs/api/views/devices.hpp"
#include "libs/api/views/node.hpp"

namespace kubeloop::scheduler {

// A ResourceSlice that remembers what selectors have said about its devices.
class KnownSlice {
 public:
  explicit KnownSlice(std::shared_ptr<const api::ResourceSlice> slice);

  const api::ResourceSliceSpec& spec() const { return slice_->spec; }
  // "DRIVER/POOL/DEVICE"
  const std::string& id(std::size_t device) const { return ids_[device]; }
  // The error begins with "CEL compile error" or "CEL runtime error".
  std::expected<bool, std::string> matches(const std::string& expression, std::size_t device) const;

 private:
  // Users choose the expressions. When there are more, the answers are forgotten.
  static constexpr std::size_t kMaxExpressions = 64;

  std::shared_ptr<const api::ResourceSlice> slice_;
  std::vector<std::string> ids_;
  mutable std::unordered_map<std::string, std::vector<std::expected<bool, std::string>>> answers_;
};

// The newest slices of one pool that a node reaches.
struct ReachedPool {
  std::string id;  // "DRIVER/POOL"
  std::vector<const KnownSlice*> slices;
  bool is_complete = true;  // the driver has published all slices of this generation
  bool is_valid = true;     // no two devices have the same name
};

class DeviceIndex {
 public:
  // `before` is null for an addition, `after` for a deletion.
  void apply(const api::ResourceSlice* before, const std::shared_ptr<const api::ResourceSlice>& after);
  void apply(const api::ResourceClaim* before, const std::shared_ptr<const api::ResourceClaim>& after);
  // Counts the devices as held once more (1) or less (-1).
  void hold(const api::DeviceAllocation& allocation, int change);

  bool is_held(const std::string& id) const { return holders_.contains(id); }
  // Sorted by driver, pool and name of the slice.
  std::vector<ReachedPool> pools_of(const api::Node& node) const;

 private:
  using Slices = std::map<std::string, std::shared_ptr<const KnownSlice>>;  // by name

  std::map<std::string, Slices> by_node_;  // "" has those that name no node
  std::map<std::string, Slices> by_pool_;
  std::unordered_map<std::string, int> holders_;
};

// How the claims of a pod get their devices on the chosen node.
struct DevicePlan {
  struct Step {
    std::string claim_key;
    std::shared_ptr<const api::ResourceClaim> claim;
    api::DeviceAllocation allocation;  // empty if the claim has one already
    std::string allocation_json;       // the whole of status.allocation; "" if the claim has one already
  };
  std::vector<Step> steps;
};

}  // namespace kubeloop::scheduler
