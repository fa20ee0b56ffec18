// Makes and creates the objects with which drivers announce the devices of a node.
#include "kubelet-sim/kubelet/node/device_driver.hpp"

#include <nlohmann/json.hpp>

#include <utility>
#include <vector>

#include "libs/api/views/devices.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::vector<std::pair<api::Resource, std::string>> device_objects(const NodeProfile& node, const std::string& uid) {
  using nlohmann::json;
  std::vector<std::pair<api::Resource, std::string>> objects;
  for (const auto& [driver, text] : node.devices) {
    // A list of devices, or an object with `devices`, `sharedCounters` and `extendedResourceName`.
    json offer = json::parse(text, nullptr, false);
    if (!offer.is_object()) offer = json::object({{"devices", offer}});
    json device_class = {{"metadata", {{"name", driver}}}};
    device_class["spec"]["selectors"][0]["cel"]["expression"] = "device.driver == " + json(driver).dump();
    if (offer.contains("extendedResourceName")) {
      device_class["spec"]["extendedResourceName"] = offer["extendedResourceName"];
    }
    objects.emplace_back(api::kDeviceClasses, device_class.dump());

    const int slice_count = offer.contains("sharedCounters") ? 2 : 1;  // counters need a slice of their own
    for (const auto& [part, suffix] : {std::pair("devices", ""), std::pair("sharedCounters", "-counters")}) {
      if (!offer.contains(part)) continue;
      json slice = {{"metadata", {{"name", node.name + "-" + driver + suffix}}}};
      slice["metadata"]["ownerReferences"][0] = {
          {"apiVersion", "v1"}, {"kind", "Node"}, {"name", node.name}, {"uid", uid}, {"controller", true}};
      slice["spec"] = {{"driver", driver},
                       {"nodeName", node.name},
                       {"pool", {{"name", node.name}, {"generation", 1}, {"resourceSliceCount", slice_count}}},
                       {part, offer[part]}};
      objects.emplace_back(api::kResourceSlices, slice.dump());
    }
  }
  return objects;
}

}  // namespace

awaitable<void> publish_devices(const NodeContext* context, std::string node_uid) {
  // A driver is a program of its own, which the rules for kubelets do not bind.
  const client::ClientIdentity identity{.actor = context->client.identity().actor};
  auto driver = context->client.as(identity);
  const auto objects = device_objects(context->profile, node_uid);
  for (const auto& object : objects) {
    for (;;) {
      const auto created = co_await driver.create(object.first, "", object.second, client::Cause());
      if (created || created.error().code() == 409) break;
      context->env.log.warning("devices of node {}: {}", context->profile.name, created.error().message());
      co_await sleep_for(context->env, context->timings.registration_retry_last);
    }
  }
}

}  // namespace kubeloop::kubelet_sim
