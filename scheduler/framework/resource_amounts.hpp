// Resource amounts as the scheduler counts them: cpu in thousandths, everything else in whole units. Plain data.
// `scalars` holds extended resources, huge pages and attachable volumes, sorted by name and without zeros.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "libs/api/quota/amounts.hpp"

namespace kubeloop::scheduler {

struct ResourceAmounts {
  std::int64_t milli_cpu = 0;
  std::int64_t memory = 0;
  std::int64_t ephemeral_storage = 0;
  std::int64_t pods = 0;  // only set for a node's allocatable
  std::vector<std::pair<std::string, std::int64_t>> scalars;

  std::int64_t scalar(std::string_view name) const;
  // The amount of a resource by its Kubernetes name ("cpu" in thousandths); 0 if it is not counted.
  std::int64_t get(std::string_view name) const;
  void add(const ResourceAmounts& other);
  void subtract(const ResourceAmounts& other);
  bool operator==(const ResourceAmounts&) const = default;
};

// Whether the resource is counted in `scalars`: extended ("example.com/gpu"), hugepages-*, attachable-volumes-*, or
// another name in the kubernetes.io domain. Source: IsScalarResourceName.
bool is_scalar_resource(std::string_view name);

// Rounds cpu up to thousandths and others up to whole units. Resources that the scheduler
// does not count are left out.
ResourceAmounts round_amounts(const api::Amounts& exact);
inline ResourceAmounts parse_amounts(const api::StringMap& quantities) {
  return round_amounts(api::read_amounts(quantities));
}

}  // namespace kubeloop::scheduler
