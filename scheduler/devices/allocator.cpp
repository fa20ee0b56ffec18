// Searches the devices for claims, request by request, and goes back when a later one cannot be met.
#include "scheduler/devices/allocator.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "libs/api/device_rules.hpp"
#include "libs/api/node_rules.hpp"
#include "scheduler/devices/consumption.hpp"

namespace kubeloop::scheduler {
namespace {

// The constraints of claims, for devices that are picked and put back like a stack.
class ConstraintCheck {
 public:
  // False, if `next` may not join the devices that the claim has.
  bool add(const api::ResourceClaim& claim, const PickedDevices& picked, const PickedDevice& next) {
    const auto& constraints = claim.spec.devices.constraints;
    for (auto one = constraints.begin(); one != constraints.end(); ++one) {
      if (!is_bound_by(*one, next)) continue;
      if (one->distinctAttribute.empty() ? is_matching(*one, picked, next) : add_distinct(*one, next)) continue;
      remove({constraints.begin(), one}, next);
      return false;
    }
    return true;
  }

  void remove(std::span<const api::DeviceConstraint> constraints, const PickedDevice& last) {
    for (const auto& constraint : constraints) {
      if (!distinct_.empty() && is_bound_by(constraint, last)) distinct_.erase({&constraint, last.request});
    }
  }

 private:
  static bool is_bound_by(const api::DeviceConstraint& constraint, const PickedDevice& one) {
    return constraint.requests.empty() || std::ranges::any_of(constraint.requests, [&](const std::string& name) {
             return name == one.request->name || name == api::request_name(*one.request, *one.choice);
           });
  }

  static const api::DeviceAttribute* value_of(const PickedDevice& one, const std::string& attribute) {
    return api::find_attribute(one.device(), one.slice->spec().driver, attribute);
  }

  static bool is_matching(const api::DeviceConstraint& constraint, const PickedDevices& picked,
                          const PickedDevice& next) {
    const auto* own = value_of(next, constraint.matchAttribute);
    const auto first = std::ranges::find_if(picked, [&](const auto& one) { return is_bound_by(constraint, one); });
    return own != nullptr && (first == picked.end() || *value_of(*first, constraint.matchAttribute) == *own);
  }

  bool add_distinct(const api::DeviceConstraint& constraint, const PickedDevice& next) {
    const auto* own = value_of(next, constraint.distinctAttribute);
    const auto is_same = [&](const auto& entry) { return entry.first.first == &constraint && *entry.second == *own; };
    if (own == nullptr || std::ranges::any_of(distinct_, is_same)) return false;
    distinct_[{&constraint, next.request}] = own;
    return true;
  }

  // As in Kubernetes 1.36, only the value of the last device of each request is remembered.
  std::map<std::pair<const api::DeviceConstraint*, const api::DeviceRequest*>, const api::DeviceAttribute*> distinct_;
};

// NOLINTBEGIN(misc-no-recursion): a pod has few claims, and each at most 32 requests and devices
class DeviceSearch {
 public:
  DeviceSearch(std::span<const ClaimPtr> claims, const api::Node& node, const ClusterObjects& objects)
      : claims_(claims),
        node_(node),
        objects_(objects),
        pools_(objects.devices.pools_of(node)),
        picked_(claims.size()) {
    for (const auto& pool : pools_) {
      if (!pool.is_usable()) continue;
      for (const auto* slice : pool.slices) {
        for (std::size_t i = 0; i < slice->spec().devices.size(); ++i) usable_.push_back({slice, i, &pool});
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

  struct Candidate {
    const KnownSlice* slice;
    std::size_t index;
    const ReachedPool* pool;

    const api::Device& device() const { return slice->spec().devices[index]; }
    bool is(const PickedDevice& one) const { return one.slice == slice && one.index == index; }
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
    const auto [slice, index, pool] = usable_[device];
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
           passes(choice.selectors, device, [&] { return title_of(claim); }) &&
           usable_[device].slice->offers(usable_[device].index, node_);
  }

  void list_all_devices(const api::ResourceClaim& claim, const api::DeviceRequest& request,
                        const api::DeviceChoice& choice) {
    for (const auto& pool : pools_) {
      if (pool.is_usable()) continue;
      fail(title_of(claim, request, choice), fmt::format(": asks for all devices, but resource pool {} is currently {}",
                                                         pool.id, pool.is_complete ? "invalid" : "being updated"));
    }
    auto& all = all_of_[&choice];
    for (std::size_t device = 0; device < usable_.size(); ++device) {
      if (is_selected(claim, choice, device) && share_of(choice, usable_[device])) all.push_back(device);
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

  // Access for administration ignores other claims.
  bool is_free(const Wish& wish, const Candidate& candidate) const {
    const auto has_it = [&](const PickedDevices& of_claim) {
      return !candidate.device().allowMultipleAllocations &&
             std::ranges::any_of(of_claim, [&](const auto& one) { return candidate.is(one); });
    };
    if (wish.choice->adminAccess) return !has_it(picked_[wish.claim]);
    return !objects_.devices.is_held(candidate.slice->id(candidate.index)) && std::ranges::none_of(picked_, has_it);
  }

  // The capacity that the request would consume; no value if the device has too little.
  std::optional<api::Amounts> share_of(const api::DeviceChoice& choice, const Candidate& candidate) const {
    const api::Device& device = candidate.device();
    const auto* consumed = objects_.devices.consumed(candidate.slice->id(candidate.index));
    if (!choice.capacity && !device.allowMultipleAllocations && consumed == nullptr) return api::Amounts();
    api::Amounts used = consumed == nullptr ? api::Amounts() : *consumed;
    for (const auto& of_claim : picked_) {
      for (const auto& one : of_claim) {
        if (candidate.is(one)) api::add_amounts(used, one.consumed);
      }
    }
    auto share = capacity_for(choice, device, used);
    if (!share) return std::nullopt;
    return device.allowMultipleAllocations ? std::move(*share) : api::Amounts();
  }

  // Null if taking the device consumes no counters: only the first share of a device does.
  PoolCounters* counters_for(const Candidate& candidate) {
    const api::Device& device = candidate.device();
    if (device.consumesCounters.empty()) return nullptr;
    if (device.allowMultipleAllocations) {
      const auto has_it = [&](const PickedDevices& of_claim) {
        return std::ranges::any_of(of_claim, [&](const auto& one) { return candidate.is(one); });
      };
      if (objects_.devices.consumed(candidate.slice->id(candidate.index)) != nullptr) return nullptr;
      if (std::ranges::any_of(picked_, has_it)) return nullptr;
    }
    return &counters_.try_emplace(candidate.pool, *candidate.pool, objects_.devices).first->second;
  }

  static bool is_tolerable(const Wish& wish, const Candidate& candidate) {
    return api::find_untolerated(candidate.device().taints, wish.choice->tolerations) == nullptr;
  }

  // Takes a free device, and keeps it if `meets_rest` then succeeds.
  bool take(const Wish& wish, const Candidate& candidate, const auto& meets_rest) {
    if (!is_tolerable(wish, candidate)) return false;
    PoolCounters* counters = counters_for(candidate);
    if (counters == nullptr) return take_within_constraints(wish, candidate, meets_rest);
    counters->consume(candidate.device(), 1);
    if (counters->overdrawn().empty() && take_within_constraints(wish, candidate, meets_rest)) return true;
    counters->consume(candidate.device(), -1);
    return false;
  }

  bool take_within_constraints(const Wish& wish, const Candidate& candidate, const auto& meets_rest) {
    const api::ResourceClaim& claim = *claims_[wish.claim];
    PickedDevices& picked = picked_[wish.claim];
    const PickedDevice next{&claim.spec.devices.requests[wish.request], wish.choice, candidate.slice, candidate.index};
    if (!constraints_.add(claim, picked, next)) {
      if (!wish.choice->wants_all()) return false;
      return fail(
          title_of(claim, *next.request, *wish.choice),
          ": cannot add device " + next.slice->id(next.index) + " because a claim constraint would not be satisfied");
    }
    if (auto share = share_of(*wish.choice, candidate)) {
      picked.emplace_back(next).consumed = std::move(*share);
      if (meets_rest()) return true;
      picked.pop_back();
    }
    constraints_.remove(claim.spec.devices.constraints, next);
    return false;
  }

  // Meets this request and all after it.
  bool meet_request(std::size_t claim, std::size_t request) {
    if (claim == claims_.size()) return true;
    const auto& requests = claims_[claim]->spec.devices.requests;
    if (request == requests.size()) return meet_request(claim + 1, 0);
    for (const auto& choice : api::choices_of(requests[request])) {
      if (meet_wish({claim, request, &choice}, 0)) return true;
      if (!goes_on()) break;
    }
    return false;
  }

  // `taken` devices of the request are picked already.
  bool meet_wish(const Wish& wish, std::int64_t taken) {
    const std::int64_t count = count_of(*wish.choice), missing = count - taken;
    if (count == 0 || missing > api::kMaxClaimDevices - std::ssize(picked_[wish.claim])) return false;
    if (missing <= 0 || !wish.choice->wants_all()) return take_some(wish, std::max<std::int64_t>(missing, 0), 0);
    const Candidate& candidate = usable_[all_of_.at(wish.choice)[static_cast<std::size_t>(taken)]];
    Wish rest = wish;
    if (!objects_.devices.rules.takes_all_in_alternatives) {
      // After one device, the request goes on as its first alternative.
      rest.choice = api::choices_of(claims_[wish.claim]->spec.devices.requests[wish.request]).data();
    }
    return is_free(wish, candidate) && take(wish, candidate, [&] { return meet_wish(rest, taken + 1); });
  }

  bool may_serve(const Wish& wish, std::size_t device) {
    const Candidate& candidate = usable_[device];
    return is_free(wish, candidate) && is_selected(*claims_[wish.claim], *wish.choice, device) &&
           is_tolerable(wish, candidate) && share_of(*wish.choice, candidate);
  }

  // The devices of a request are alike, so it is enough to try them in rising order.
  bool take_some(const Wish& wish, std::int64_t missing, std::size_t from) {
    if (missing == 0) return meet_request(wish.claim, wish.request + 1);
    for (std::size_t device = from; device < usable_.size() && goes_on(); ++device) {
      if (!may_serve(wish, device)) continue;
      if (!has_enough(wish, missing, device)) break;
      if (++steps_ > kMaxAllocationSteps) time_out();
      if (goes_on() && take(wish, usable_[device], [&] { return take_some(wish, missing - 1, device + 1); })) {
        return true;
      }
    }
    return false;
  }

  void time_out() {
    const std::string text = "timed out trying to allocate devices";
    failure_ = objects_.devices.rules.fails_on_timeout
                   ? PluginStatus::error("node " + node_.metadata.name + ": " + text)
                   : PluginStatus::unresolvable(text);
  }

  // Saves trying all combinations when there are simply too few.
  bool has_enough(const Wish& wish, std::int64_t missing, std::size_t from) {
    for (std::size_t device = from; device < usable_.size() && missing > 0; ++device) {
      if (may_serve(wish, device)) --missing;
    }
    return missing == 0;
  }

  std::span<const ClaimPtr> claims_;
  const api::Node& node_;
  const ClusterObjects& objects_;
  std::vector<ReachedPool> pools_;
  std::vector<Candidate> usable_;
  std::map<const api::DeviceChoice*, std::vector<std::size_t>> all_of_;  // positions in usable_
  std::vector<PickedDevices> picked_;
  std::map<const ReachedPool*, PoolCounters> counters_;  // read when first needed
  ConstraintCheck constraints_;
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
