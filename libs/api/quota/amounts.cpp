// Adds, subtracts and prints amounts of resources, and computes the requests and limits of a pod.
#include "libs/api/quota/amounts.hpp"

#include <algorithm>

namespace kubeloop::api {

Amounts read_amounts(const StringMap& list) {
  Amounts out;
  for (const auto& [name, text] : list) out.emplace(name, parse_quantity(text).value_or(Quantity()));
  return out;
}

StringMap write_amounts(const Amounts& amounts) {
  StringMap out;
  for (const auto& [name, amount] : amounts) out.emplace(name, amount.text());
  return out;
}

void add_amounts(Amounts& to, const Amounts& what) {
  for (const auto& [name, amount] : what) to[name] += amount;
}

void subtract_amounts(Amounts& from, const Amounts& what) {
  for (const auto& [name, amount] : what) from[name] -= amount;
}

void raise_amounts(Amounts& to, const Amounts& what) {
  for (const auto& [name, amount] : what) {
    auto [place, is_new] = to.try_emplace(name, amount);
    if (!is_new && place->second < amount) place->second = amount;
  }
}

std::string amounts_text(const Amounts& amounts) {
  std::string out;
  for (const auto& [name, amount] : amounts) {
    if (!out.empty()) out += ",";
    out += name + "=" + amount.text();
  }
  return out;
}

Amounts sum_over_containers(const PodSpec& spec, const std::function<Amounts(const Container&)>& amounts_of) {
  Amounts total, sidecars, peak;
  for (const auto& container : spec.containers) add_amounts(total, amounts_of(container));
  for (const auto& container : spec.initContainers) {
    auto amounts = amounts_of(container);
    if (container.restartPolicy == "Always") {
      add_amounts(total, amounts);
      add_amounts(sidecars, amounts);
      raise_amounts(peak, sidecars);
    } else {
      add_amounts(amounts, sidecars);
      raise_amounts(peak, amounts);
    }
  }
  raise_amounts(total, peak);
  return total;
}

namespace {

using Part = const StringMap ResourceRequirements::*;

Amounts pod_level_amounts(const PodSpec& spec, Part part) {
  Amounts amounts = spec.resources ? read_amounts((*spec.resources).*part) : Amounts();
  std::erase_if(amounts, [](const auto& one) {
    return one.first != "cpu" && one.first != "memory" && !one.first.starts_with("hugepages-");
  });
  return amounts;
}

// Resources that the pod sets for itself replace the sum of its containers.
Amounts sum_of_pod(const PodSpec& spec, Part part) {
  Amounts total = pod_level_amounts(spec, part);
  total.merge(sum_over_containers(spec, [&](const Container& one) { return read_amounts(one.resources.*part); }));
  return total;
}

}  // namespace

Amounts pod_level_requests(const PodSpec& spec) {
  return pod_level_amounts(spec, &ResourceRequirements::requests);
}

Amounts pod_requests(const Pod& pod) {
  auto total = sum_of_pod(pod.spec, &ResourceRequirements::requests);
  add_amounts(total, read_amounts(pod.spec.overhead));
  return total;
}

Amounts pod_limits(const Pod& pod) {
  auto total = sum_of_pod(pod.spec, &ResourceRequirements::limits);
  for (const auto& [name, amount] : read_amounts(pod.spec.overhead)) {
    auto it = total.find(name);
    if (it != total.end() && !it->second.is_zero()) it->second += amount;
  }
  return total;
}

}  // namespace kubeloop::api
