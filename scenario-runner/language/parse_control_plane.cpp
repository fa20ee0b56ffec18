// Parses the keys of spec.cluster that ask for etcd and for several API servers, and the names of components.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/document_parts.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::simulator {
namespace {

ControlPlane plane_with(bool names_etcd, std::optional<std::int64_t> members, std::optional<std::int64_t> apiservers) {
  ControlPlane plane;
  plane.apiservers = static_cast<int>(std::clamp<std::int64_t>(apiservers.value_or(1), 1, kMaxApiservers));
  plane.has_etcd = names_etcd || members || plane.apiservers > 1;
  if (plane.has_etcd) {
    plane.etcd_members = static_cast<int>(std::clamp<std::int64_t>(members.value_or(1), 1, kMaxEtcdMembers));
  }
  return plane;
}

}  // namespace

ControlPlane parse_control_plane(Fields& cluster) {
  const bool names_etcd = cluster.one_of("store", {"etcd"}) == "etcd";
  const auto members = cluster.integer("etcdMembers", 1, kMaxEtcdMembers);
  const auto apiservers = cluster.integer("apiservers", 1, kMaxApiservers);
  return plane_with(names_etcd, members, apiservers);
}

ControlPlane control_plane_of(const Source& source) {
  const nlohmann::json* cluster = find_in_spec(source, "cluster");
  if (!cluster || !cluster->is_object()) return {};
  const auto number = [cluster](const char* key) -> std::optional<std::int64_t> {
    const auto found = cluster->find(key);
    if (found == cluster->end() || !found->is_number_integer()) return std::nullopt;
    return found->get<std::int64_t>();
  };
  return plane_with(cluster->contains("store"), number("etcdMembers"), number("apiservers"));
}

void check_component_name(Source& source, const std::string& name, const std::string& pointer) {
  const ControlPlane plane = control_plane_of(source);
  if (!processes_of(plane, name).empty()) return;
  const auto names = component_names(plane);
  std::string hint = did_you_mean(name, std::set<std::string>(names.begin(), names.end()));
  std::string message = fmt::format("\"{}\" is not a component ({})", name, fmt::join(names, ", "));
  if (is_etcd_name(name) || is_apiserver_name(name)) {
    hint.clear();
    message += fmt::format("; \"{}\" in spec.cluster adds some", is_etcd_name(name) ? "etcdMembers" : "apiservers");
  }
  source.fail("KL106", pointer, message, hint);
}

}  // namespace kubeloop::simulator
