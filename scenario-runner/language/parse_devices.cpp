// Parses the devices of a node pool into the lists that its ResourceSlices will have. Declared in parse.hpp.
#include <fmt/format.h>

#include <map>
#include <string>

#include "apiserver/kinds/endpoint.hpp"
#include "apiserver/kinds/strategies/validation.hpp"
#include "libs/api/codec/json.hpp"
#include "scenario-runner/language/parse.hpp"

namespace kubeloop::simulator {
namespace {

using nlohmann::json;

constexpr std::int64_t kMaxDevicesOfDriver = 128;  // on one node: what one ResourceSlice holds

// A plain value has the type that it has in YAML; {version: 1.2.3} stays as it is.
json attribute_json(const json& value) {
  if (value.is_object()) return value;
  if (value.is_boolean()) return {{"bool", value}};
  if (value.is_number_integer()) return {{"int", value}};
  return {{"string", value.is_string() ? value : json(value.dump())}};
}

json parse_device(Source& source, Fields& fields) {
  json device = json::object();
  for (const std::string part : {"attributes", "capacity"}) {
    const json* given = fields.get(part);
    if (given == nullptr) continue;
    if (!given->is_object()) {
      source.fail("KL103", fields.pointer(part), "\"" + part + "\" is a mapping of names and values");
      continue;
    }
    for (const auto& [name, value] : given->items()) {
      device[part][name] = part == "capacity" ? json{{"value", value}} : attribute_json(value);
    }
  }
  return device;
}

// What the API server would say to a slice with these devices; "" = it takes it.
std::string refusal_of_devices(const std::string& driver, const json& devices) {
  const auto& schema = api::Schema::builtin();
  const auto endpoint = apiserver::find_endpoint(schema, "resource.k8s.io", "v1", "resourceslices");
  if (!endpoint) return "";
  json slice = {{"metadata", {{"name", "slice"}}}};
  slice["spec"] = {{"driver", driver},
                   {"nodeName", "node"},
                   {"pool", {{"name", "node"}, {"generation", 1}, {"resourceSliceCount", 1}}},
                   {"devices", devices}};
  const auto decoded = api::decode_document(schema, *endpoint->kind, std::move(slice));
  if (!decoded) return decoded.error().message;
  if (!decoded->warnings.empty()) return decoded->warnings.front();
  const auto errors =
      apiserver::validate_write({*endpoint->kind, *endpoint->kind, *endpoint->strategy, decoded->object}).errors;
  return errors.empty() ? "" : errors.front().field + ": " + errors.front().message;
}

}  // namespace

void parse_devices(Source& source, const json& list, const std::string& pointer, NodePool& pool) {
  if (!list.is_array() || std::ssize(list) > kMaxDevicesOfDriver) {
    source.fail("KL103", pointer, fmt::format("\"devices\" is a list of at most {}", kMaxDevicesOfDriver),
                "[{driver: gpu.example.com, count: 4}]");
    return;
  }
  std::map<std::string, json> by_driver;
  for (std::size_t i = 0; i < list.size(); ++i) {
    Fields fields(source, list[i], fmt::format("{}/{}", pointer, i), "a group of devices");
    const std::string driver = fields.required_text("driver");
    const std::int64_t count = fields.integer("count", 1, kMaxDevicesOfDriver).value_or(1);
    json device = parse_device(source, fields);
    fields.finish();
    if (driver.empty()) continue;
    json& devices = by_driver[driver];
    for (std::int64_t made = 0; made < count; ++made) {
      device["name"] = fmt::format("{}-{}", driver.substr(0, driver.find('.')), devices.size());
      devices.push_back(device);
    }
  }
  for (const auto& [driver, devices] : by_driver) {
    const std::string refusal = refusal_of_devices(driver, devices);
    if (!refusal.empty()) source.fail(pointer, fmt::format("the devices of {} are invalid: {}", driver, refusal));
    pool.devices[driver] = devices.dump();
  }
}

}  // namespace kubeloop::simulator
