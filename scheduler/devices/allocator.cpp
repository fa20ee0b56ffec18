// Searches the devices for claims, request by request, and goes back when a later one cannot be met.
#include "scheduler/devices/allocator.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <utility>

#include "libs/api/device_rules.hpp"

namespace kubeloop::scheduler {
namespace {

// NOLINTBEGIN(misc-no-recursion): a pod has few claims, and each at most 32 requests and devices
class DeviceSearch {
 public:
  DeviceSearch(std::span<const ClaimPtr> claims, const api::Node& node, const ClusterObjects& objects)
      : claims_(claims), objects_(objects), pools_(objects.devices.pools_of(node)), picked_(claims.size()) {
    for (const auto& pool : pools_) {
      if (!pool.is_complete || !pool.is_valid) continue;
      for (const auto* slice : pool.slices) {
        for (std::size_t i = 0; i < slice->spec().devices.size(); ++i) usable_.emplace_back(slice, i);
      }
    }
  }

  std::expected<std::vector<PickedDevices>, PluginStatus> run() {
    for (const auto& claim : claims_) check_size(*claim);
    if (goes_on() && meet_request(0, 0)) return std::move(picked_);
    if (!goes_on()) return std::unexpected(std::move(failure_));
    static const auto kInvalid = PluginStatus::unresolvable("invalid resource pools were encountered");
    static const auto kNone = PluginStatus::unresolvable("cannot allocate all claims");
    return std::unexpected(std::ranges::all_of(pools_, &ReachedPool::is_valid) ? kNone : kInvalid);
  }

 private:
  struct Wish {
    std::size_t claim, request;
    const api::DeviceChoice* choice;
  };

  bool goes_on() const { return failure_.is_success(); }

  bool fail(const std::string& about, const std::string& text) {
    if (goes_on()) failure_ = PluginStatus::error(about + text);
    return false;
  }

  static std::string title_of(const api::ResourceClaim& claim) {
    return "claim " + claim.metadata.namespace_ + "/" + claim.metadata.name;
  }

  static std::string title_of(const api::ResourceClaim& claim, const api::DeviceRequest& request,
                              const api::DeviceChoice& choice) {
    return title_of(claim) + ", request " + (choice.name.empty() ? request.name : choice.name);
  }

  bool passes(const std::vector<api::DeviceSelector>& selectors, std::size_t device, const auto& about) {
    const auto [slice, index] = usable_[device];
    for (std::size_t i = 0; i < selectors.size(); ++i) {
      const auto answer = slice->matches(selectors[i].cel.expression, index);
      if (!answer) return fail(about(), fmt::format(": selector #{}: {}", i, answer.error()));
      if (!*answer) return false;
    }
    return true;
  }

  bool is_selected(const api::ResourceClaim& claim, const api::DeviceChoice& choice, std::size_t device) {
    const auto& of_class = objects_.device_classes.find(choice.deviceClassName)->spec.selectors;
    return passes(of_class, device, [&] { return "class " + choice.deviceClassName; }) &&
           passes(choice.selectors, device, [&] { return title_of(claim); });
  }

  void list_all_devices(const api::ResourceClaim& claim, const api::DeviceRequest& request,
                        const api::DeviceChoice& choice) {
    for (const auto& pool : pools_) {
      if (pool.is_complete && pool.is_valid) continue;
      fail(title_of(claim, request, choice), fmt::format(": asks for all devices, but resource pool {} is currently {}",
                                                         pool.id, pool.is_complete ? "invalid" : "being updated"));
    }
    auto& all = all_of_[&choice];
    for (std::size_t device = 0; device < usable_.size(); ++device) {
      if (is_selected(claim, choice, device)) all.push_back(device);
    }
  }

  std::int64_t count_of(const api::DeviceChoice& choice) const {
    return choice.wants_all() ? std::ssize(all_of_.at(&choice)) : choice.count;
  }

  void check_size(const api::ResourceClaim& claim) {
    std::int64_t least = 0;
    for (const auto& request : claim.spec.devices.requests) {
      std::int64_t fewest = INT32_MAX;
      for (const auto& choice : api::choices_of(request)) {
        if (choice.wants_all()) list_all_devices(claim, request, choice);
        fewest = std::min(fewest, count_of(choice));
      }
      least += fewest;
    }
    if (least <= api::kMaxClaimDevices) return;
    fail(title_of(claim),
         fmt::format(": number of requested devices {} exceeds the claim limit of {}", least, api::kMaxClaimDevices));
  }

  PickedDevice as_picked(const Wish& wish, std::size_t device) const {
    const auto [slice, index] = usable_[device];
    return {&claims_[wish.claim]->spec.devices.requests[wish.request], wish.choice, slice, index};
  }

  // Access for administration ignores other claims.
  bool is_free(const Wish& wish, std::size_t device) const {
    const auto [slice, index] = usable_[device];
    const auto has_it = [slice, index](const PickedDevices& of_claim) {
      return std::ranges::any_of(of_claim, [=](const auto& one) { return one.slice == slice && one.index == index; });
    };
    if (wish.choice->adminAccess) return !has_it(picked_[wish.claim]);
    return !objects_.devices.is_held(slice->id(index)) && std::ranges::none_of(picked_, has_it);
  }

  static bool is_bound_by(const api::DeviceConstraint& constraint, const PickedDevice& one) {
    return constraint.requests.empty() || std::ranges::any_of(constraint.requests, [&](const std::string& name) {
             return name == one.request->name || name == api::request_name(*one.request, *one.choice);
           });
  }

  bool keeps_constraints(std::size_t claim, const PickedDevice& next) const {
    return std::ranges::all_of(claims_[claim]->spec.devices.constraints, [&](const api::DeviceConstraint& constraint) {
      if (!is_bound_by(constraint, next)) return true;
      const auto value_of = [&](const PickedDevice& one) {
        return api::find_attribute(one.device(), one.slice->spec().driver, constraint.matchAttribute);
      };
      const auto* own = value_of(next);
      const auto first = std::ranges::find_if(picked_[claim], [&](auto& one) { return is_bound_by(constraint, one); });
      return own != nullptr && (first == picked_[claim].end() || *value_of(*first) == *own);
    });
  }

  // Meets this request and all after it.
  bool meet_request(std::size_t claim, std::size_t request) {
    if (claim == claims_.size()) return true;
    const auto& requests = claims_[claim]->spec.devices.requests;
    if (request == requests.size()) return meet_request(claim + 1, 0);
    const std::size_t before = picked_[claim].size();
    for (const auto& choice : api::choices_of(requests[request])) {
      if (meet_wish({claim, request, &choice}, 0)) return true;
      picked_[claim].resize(before);
      if (!goes_on()) break;
    }
    return false;
  }

  // `taken` devices of the request are picked already.
  bool meet_wish(const Wish& wish, std::int64_t taken) {
    const std::int64_t count = count_of(*wish.choice), missing = count - taken;
    if (count == 0 || missing > api::kMaxClaimDevices - std::ssize(picked_[wish.claim])) return false;
    if (missing <= 0 || !wish.choice->wants_all()) return take_some(wish, std::max<std::int64_t>(missing, 0), 0);
    const std::size_t device = all_of_.at(wish.choice)[static_cast<std::size_t>(taken)];
    if (!is_free(wish, device)) return false;
    const PickedDevice next = as_picked(wish, device);
    if (!keeps_constraints(wish.claim, next)) {
      return fail(
          title_of(*claims_[wish.claim], *next.request, *wish.choice),
          ": cannot add device " + next.slice->id(next.index) + " because a claim constraint would not be satisfied");
    }
    picked_[wish.claim].push_back(next);
    // As in v1.35, an alternative that wants all devices goes on as the first alternative after one device.
    return meet_wish({wish.claim, wish.request, api::choices_of(*next.request).data()}, taken + 1);
  }

  // The devices of a request are alike, so it is enough to try them in rising order.
  bool take_some(const Wish& wish, std::int64_t missing, std::size_t from) {
    if (missing == 0) return meet_request(wish.claim, wish.request + 1);
    for (std::size_t device = from; device < usable_.size() && goes_on(); ++device) {
      if (!is_free(wish, device) || !is_selected(*claims_[wish.claim], *wish.choice, device)) continue;
      if (!has_enough(wish, missing, device)) break;
      if (++steps_ > kMaxAllocationSteps) failure_ = PluginStatus::unresolvable("timed out trying to allocate devices");
      const PickedDevice next = as_picked(wish, device);
      if (!goes_on() || !keeps_constraints(wish.claim, next)) continue;
      picked_[wish.claim].push_back(next);
      if (take_some(wish, missing - 1, device + 1)) return true;
      picked_[wish.claim].pop_back();
    }
    return false;
  }

  // Saves trying all combinations when there are simply too few.
  bool has_enough(const Wish& wish, std::int64_t missing, std::size_t from) {
    for (std::size_t device = from; device < usable_.size() && missing > 0; ++device) {
      if (is_free(wish, device) && is_selected(*claims_[wish.claim], *wish.choice, device)) --missing;
    }
    return missing == 0;
  }

  std::span<const ClaimPtr> claims_;
  const ClusterObjects& objects_;
  std::vector<ReachedPool> pools_;
  std::vector<std::pair<const KnownSlice*, std::size_t>> usable_;
  std::map<const api::DeviceChoice*, std::vector<std::size_t>> all_of_;  // positions in usable_
  std::vector<PickedDevices> picked_;
  PluginStatus failure_;  // ends the search
  int steps_ = 0;
};
// NOLINTEND(misc-no-recursion)

}  // namespace

std::expected<std::vector<PickedDevices>, PluginStatus> pick_devices(std::span<const ClaimPtr> claims,
                                                                     const api::Node& node,
                                                                     const ClusterObjects& objects) {
  return DeviceSearch(claims, node, objects).run();
}

}  // namespace kubeloop::scheduler
