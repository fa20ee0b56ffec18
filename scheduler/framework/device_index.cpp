// Keeps the slices by node and by pool, and evaluates selectors on their devices.
#include "scheduler/framework/device_index.hpp"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "libs/api/node_rules.hpp"
#include "libs/cel/device_selector.hpp"

namespace kubeloop::scheduler {
namespace {

std::string pool_id(const api::ResourceSliceSpec& spec) {
  return spec.driver + "/" + spec.pool.name;
}

// Thousands of slices are asked the same few questions, so the last programs are kept.
const std::expected<cel::Program, cel::CompileError>& compiled_selector(const std::string& expression) {
  constexpr std::size_t kMaxPrograms = 256;
  thread_local std::map<std::string, std::expected<cel::Program, cel::CompileError>> programs;
  if (const auto known = programs.find(expression); known != programs.end()) return known->second;
  if (programs.size() >= kMaxPrograms) programs.clear();
  return programs.emplace(expression, cel::compile_device_selector(expression)).first->second;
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

bool reaches_slice(const api::Node& node, const api::ResourceSliceSpec& spec) {
  if (!spec.nodeName.empty() || spec.allNodes) return true;
  return spec.nodeSelector && api::matches_any_term(spec.nodeSelector->nodeSelectorTerms, node);
}

bool has_unique_devices(const std::vector<const KnownSlice*>& slices) {
  if (slices.size() < 2) return true;  // the API server sees to it within a slice
  std::set<std::string_view> names;
  return std::ranges::all_of(slices, [&](const KnownSlice* slice) {
    return std::ranges::all_of(slice->spec().devices, [&](const auto& one) { return names.insert(one.name).second; });
  });
}

}  // namespace

KnownSlice::KnownSlice(std::shared_ptr<const api::ResourceSlice> slice) : slice_(std::move(slice)) {
  for (const auto& device : spec().devices) ids_.push_back(pool_id(spec()) + "/" + device.name);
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
    erase(by_pool_, pool_id(before->spec));
  }
  if (!after) return;
  const auto known = std::make_shared<const KnownSlice>(after);
  by_node_[after->spec.nodeName][after->metadata.name] = known;
  by_pool_[pool_id(after->spec)][after->metadata.name] = known;
}

void DeviceIndex::apply(const api::ResourceClaim* before, const std::shared_ptr<const api::ResourceClaim>& after) {
  if (before != nullptr && before->status.allocation) hold(*before->status.allocation, -1);
  if (after && after->status.allocation) hold(*after->status.allocation, 1);
}

void DeviceIndex::hold(const api::DeviceAllocation& allocation, int change) {
  for (const auto& device : allocation.devices.results) {
    if (device.adminAccess) continue;
    int& holders = holders_[device.id()];
    holders += change;
    if (holders == 0) holders_.erase(device.id());
  }
}

std::vector<ReachedPool> DeviceIndex::pools_of(const api::Node& node) const {
  std::map<std::string, std::vector<const KnownSlice*>> reached;
  for (const std::string& place : {node.metadata.name, std::string()}) {
    const auto slices = by_node_.find(place);
    if (slices == by_node_.end()) continue;
    for (const auto& [name, slice] : slices->second) {
      if (reaches_slice(node, slice->spec())) reached[pool_id(slice->spec())].push_back(slice.get());
    }
  }
  std::vector<ReachedPool> pools;
  for (auto& [id, slices] : reached) {
    std::map<std::int64_t, std::int64_t> generations;  // how many slices each has, on all nodes
    for (const auto& [name, slice] : by_pool_.at(id)) ++generations[slice->spec().pool.generation];
    const auto [newest, published] = *generations.rbegin();
    std::erase_if(slices, [newest](const KnownSlice* slice) { return slice->spec().pool.generation != newest; });
    if (slices.empty()) continue;
    const bool is_complete = published == slices.front()->spec().pool.resourceSliceCount;
    const bool is_valid = has_unique_devices(slices);
    pools.push_back({id, std::move(slices), is_complete, is_valid});
  }
  return pools;
}

}  // namespace kubeloop::scheduler
