// Keeps the slices by node and by pool, evaluates selectors on their devices, and counts who holds them.
#include "scheduler/framework/device_index.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "libs/api/flags/feature_gates.hpp"
#include "libs/cel/device_selector.hpp"

namespace kubeloop::scheduler {
namespace {

std::string id_of_pool(const api::ResourceSliceSpec& spec) {
  return spec.driver + "/" + spec.pool.name;
}

// Thousands of slices are asked the same few questions, so the last programs are kept.
const std::expected<cel::Program, cel::CompileError>& compiled_selector(const std::string& expression) {
  constexpr std::size_t kMaxPrograms = 256;
  thread_local std::map<std::string, std::expected<cel::Program, cel::CompileError>> programs;
  if (const auto known = programs.find(expression); known != programs.end()) return known->second;
  if (programs.size() >= kMaxPrograms) programs.clear();
  return programs.emplace(expression, cel::compile_device_selector(expression, true)).first->second;
}

std::expected<bool, std::string> evaluate_selector(const std::string& expression, const std::string& driver,
                                                   const api::Device& device) {
  const auto& program = compiled_selector(expression);
  if (!program) return std::unexpected("CEL compile error: " + program.error().text);
  const std::array variables = {cel::device_value(driver, device)};
  const cel::Value result = program->run(variables).value;
  if (result.is(cel::Kind::kBool)) return result.as_bool();
  if (result.is_error()) return std::unexpected("CEL runtime error: " + std::string(result.as_string()));
  return std::unexpected("CEL runtime error: CEL result of type " + std::string(result.type_name()) +
                         " could not be converted to bool");
}

std::vector<std::string> resources_of_class(const api::DeviceClass& device_class) {
  std::vector<std::string> names = {"deviceclass.resource.kubernetes.io/" + device_class.metadata.name};
  if (!device_class.spec.extendedResourceName.empty()) names.push_back(device_class.spec.extendedResourceName);
  return names;
}

}  // namespace

DeviceRules::DeviceRules(KubernetesRelease release) {
  const api::FeatureGates gates(release);
  backs_extended_resources = gates.is_on("DRAExtendedResource");
  has_binding_conditions = gates.is_on("DRADeviceBindingConditions");
  has_pool_order = gates.is_on("DRAPoolOrder");
  takes_all_in_alternatives = gates.is_on("DRAAllInAlternatives");
  fails_on_timeout = gates.is_on("DRATimeoutIsError");
}

KnownSlice::KnownSlice(std::shared_ptr<const api::ResourceSlice> slice)
    : slice_(std::move(slice)), pool_id_(id_of_pool(spec())) {
  for (const auto& device : spec().devices) ids_.push_back(pool_id_ + "/" + device.name);
}

std::expected<bool, std::string> KnownSlice::matches(const std::string& expression, std::size_t device) const {
  if (const auto known = answers_.find(expression); known != answers_.end()) return known->second[device];
  if (answers_.size() >= kMaxExpressions) answers_.clear();
  auto& answers = answers_[expression];
  for (const auto& one : spec().devices) answers.push_back(evaluate_selector(expression, spec().driver, one));
  return answers[device];
}

void DeviceIndex::apply(const api::ResourceSlice* before, const std::shared_ptr<const api::ResourceSlice>& after) {
  const auto erase = [before](std::map<std::string, Slices>& groups, const std::string& group) {
    groups[group].erase(before->metadata.name);
    if (groups[group].empty()) groups.erase(group);
  };
  if (before != nullptr) {
    erase(by_node_, before->spec.nodeName);
    erase(by_pool_, id_of_pool(before->spec));
    check_counters_of(id_of_pool(before->spec));
  }
  if (!after) return;
  const auto known = std::make_shared<const KnownSlice>(after);
  by_node_[after->spec.nodeName][after->metadata.name] = known;
  by_pool_[known->pool_id()][after->metadata.name] = known;
  check_counters_of(known->pool_id());
}

void DeviceIndex::apply(const api::DeviceClass* before, const std::shared_ptr<const api::DeviceClass>& after) {
  for (const auto& resource : before == nullptr ? std::vector<std::string>() : resources_of_class(*before)) {
    by_resource_[resource].erase(before->metadata.name);
    if (by_resource_[resource].empty()) by_resource_.erase(resource);
  }
  if (!after) return;
  for (const auto& resource : resources_of_class(*after)) by_resource_[resource][after->metadata.name] = after;
}

void DeviceIndex::apply(const api::ResourceClaim* before, const std::shared_ptr<const api::ResourceClaim>& after) {
  if (before != nullptr && before->status.allocation) hold(*before->status.allocation, -1);
  if (after && after->status.allocation) hold(*after->status.allocation, 1);
}

void DeviceIndex::hold(const api::DeviceAllocation& allocation, int change) {
  for (const auto& device : allocation.devices.results) {
    if (device.adminAccess) continue;
    if (!device.shareID.empty()) {
      hold_share(device, change);
      continue;
    }
    int& holders = holders_[device.id()];
    holders += change;
    if (holders == 0) holders_.erase(device.id());
  }
}

void DeviceIndex::hold_share(const api::AllocatedDevice& share, int change) {
  SharedDevice& device = shared_[share.id()];
  int& holders = device.holders[share.shareID];
  if (holders == 0) api::add_amounts(device.consumed, api::read_amounts(share.consumedCapacity));
  holders += change;
  if (holders > 0) return;
  api::subtract_amounts(device.consumed, api::read_amounts(share.consumedCapacity));
  device.holders.erase(share.shareID);
  if (device.holders.empty()) shared_.erase(share.id());
}

const api::Amounts* DeviceIndex::consumed(const std::string& id) const {
  const auto found = shared_.find(id);
  return found == shared_.end() || found->second.consumed.empty() ? nullptr : &found->second.consumed;
}

// Of several classes, the newest wins, and then the first by name.
const api::DeviceClass* DeviceIndex::class_of_resource(std::string_view resource) const {
  const auto found = by_resource_.find(resource);
  if (found == by_resource_.end() || !rules.backs_extended_resources) return nullptr;
  const auto created = [](const auto& entry) { return std::string_view(entry.second->metadata.creationTimestamp); };
  return std::ranges::max_element(found->second, {}, created)->second.get();
}

}  // namespace kubeloop::scheduler
