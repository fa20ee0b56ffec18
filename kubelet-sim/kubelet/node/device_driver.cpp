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
  for (const auto& [driver, devices] : node.devices) {
    json device_class = {{"metadata", {{"name", driver}}}};
    device_class["spec"]["selectors"][0]["cel"]["expression"] = "device.driver == " + json(driver).dump();
    objects.emplace_back(api::kDeviceClasses, device_class.dump());

    json slice = {{"metadata", {{"name", node.name + "-" + driver}}}};
    slice["metadata"]["ownerReferences"][0] = {
        {"apiVersion", "v1"}, {"kind", "Node"}, {"name", node.name}, {"uid", uid}, {"controller", true}};
    slice["spec"] = {{"driver", driver},
                     {"nodeName", node.name},
                     {"pool", {{"name", node.name}, {"generation", 1}, {"resourceSliceCount", 1}}},
                     {"devices", json::parse(devices, nullptr, false)}};
    objects.emplace_back(api::kResourceSlices, slice.dump());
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
      if (created || created.error().code == 409) break;
      context->env.log.warning("devices of node {}: {}", context->profile.name, created.error().message);
      co_await sleep_for(context->env, context->timings.registration_retry_last);
    }
  }
}

}  // namespace kubeloop::kubelet_sim
