// Typed views of the kinds of Dynamic Resource Allocation (resource.k8s.io/v1), without their alpha fields.
#pragma once
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "libs/api/resource.hpp"
#include "libs/api/views/pod.hpp"

namespace kubeloop::api {

inline constexpr Resource kDeviceClasses{"resource.k8s.io", "v1", "deviceclasses", "DeviceClass", false};
inline constexpr Resource kResourceSlices{"resource.k8s.io", "v1", "resourceslices", "ResourceSlice", false};
inline constexpr Resource kResourceClaims{"resource.k8s.io", "v1", "resourceclaims", "ResourceClaim", true};
inline constexpr Resource kResourceClaimTemplates{"resource.k8s.io", "v1", "resourceclaimtemplates",
                                                  "ResourceClaimTemplate", true};

// Exactly one member is set.
struct DeviceAttribute {
  std::optional<std::int64_t> int_;
  std::optional<bool> bool_;
  std::optional<std::string> string, version;

  bool operator==(const DeviceAttribute&) const = default;
};
BOOST_DESCRIBE_STRUCT(DeviceAttribute, (), (int_, bool_, string, version))

struct DeviceCapacity {
  std::string value;
};
BOOST_DESCRIBE_STRUCT(DeviceCapacity, (), (value))

// A name in the maps is "DOMAIN/NAME", or only NAME in the domain of the driver.
struct Device {
  std::string name;
  std::map<std::string, DeviceAttribute> attributes;
  std::map<std::string, DeviceCapacity> capacity;
};
BOOST_DESCRIBE_STRUCT(Device, (), (name, attributes, capacity))

struct ResourcePool {
  std::string name;
  std::int64_t generation = 0, resourceSliceCount = 0;
};
BOOST_DESCRIBE_STRUCT(ResourcePool, (), (name, generation, resourceSliceCount))

struct ResourceSliceSpec {
  std::string driver, nodeName;
  ResourcePool pool;
  bool allNodes = false;
  std::optional<NodeSelector> nodeSelector;
  std::vector<Device> devices;
};
BOOST_DESCRIBE_STRUCT(ResourceSliceSpec, (), (driver, nodeName, pool, allNodes, nodeSelector, devices))

struct ResourceSlice {
  ObjectMeta metadata;
  ResourceSliceSpec spec;
};
BOOST_DESCRIBE_STRUCT(ResourceSlice, (), (metadata, spec))

struct CelDeviceSelector {
  std::string expression;
};
BOOST_DESCRIBE_STRUCT(CelDeviceSelector, (), (expression))

struct DeviceSelector {
  CelDeviceSelector cel;
};
BOOST_DESCRIBE_STRUCT(DeviceSelector, (), (cel))

// Parameters for a driver. Those of a class have no `requests`.
struct DeviceConfiguration {
  std::vector<std::string> requests;
  RawJson opaque;
};
BOOST_DESCRIBE_STRUCT(DeviceConfiguration, (), (requests, opaque))

struct DeviceClassSpec {
  std::vector<DeviceSelector> selectors;
  std::vector<DeviceConfiguration> config;
};
BOOST_DESCRIBE_STRUCT(DeviceClassSpec, (), (selectors, config))

struct DeviceClass {
  ObjectMeta metadata;
  DeviceClassSpec spec;
};
BOOST_DESCRIBE_STRUCT(DeviceClass, (), (metadata, spec))

// What `exactly` asks for, or one entry of `firstAvailable`. Only the latter has a name.
struct DeviceChoice {
  std::string name, deviceClassName, allocationMode;
  std::int64_t count = 1;
  bool adminAccess = false;
  std::vector<DeviceSelector> selectors;

  bool wants_all() const { return allocationMode == "All"; }
};
BOOST_DESCRIBE_STRUCT(DeviceChoice, (), (name, deviceClassName, allocationMode, count, adminAccess, selectors))

struct DeviceRequest {
  std::string name;
  std::optional<DeviceChoice> exactly;
  std::vector<DeviceChoice> firstAvailable;
};
BOOST_DESCRIBE_STRUCT(DeviceRequest, (), (name, exactly, firstAvailable))

struct DeviceConstraint {
  std::vector<std::string> requests;  // empty: all
  std::string matchAttribute;
};
BOOST_DESCRIBE_STRUCT(DeviceConstraint, (), (requests, matchAttribute))

struct DeviceClaim {
  std::vector<DeviceRequest> requests;
  std::vector<DeviceConstraint> constraints;
  std::vector<DeviceConfiguration> config;
};
BOOST_DESCRIBE_STRUCT(DeviceClaim, (), (requests, constraints, config))

struct ResourceClaimSpec {
  DeviceClaim devices;
};
BOOST_DESCRIBE_STRUCT(ResourceClaimSpec, (), (devices))

struct AllocatedDevice {
  std::string request, driver, pool, device;
  bool adminAccess = false;

  std::string id() const { return driver + "/" + pool + "/" + device; }
};
BOOST_DESCRIBE_STRUCT(AllocatedDevice, (), (request, driver, pool, device, adminAccess))

struct AllocatedDevices {
  std::vector<AllocatedDevice> results;
};
BOOST_DESCRIBE_STRUCT(AllocatedDevices, (), (results))

struct DeviceAllocation {
  AllocatedDevices devices;
  std::optional<NodeSelector> nodeSelector;  // absent: every node reaches the devices
};
BOOST_DESCRIBE_STRUCT(DeviceAllocation, (), (devices, nodeSelector))

struct ClaimConsumer {
  std::string apiGroup, resource, name, uid;

  bool is_pod() const { return apiGroup.empty() && resource == "pods"; }
};
BOOST_DESCRIBE_STRUCT(ClaimConsumer, (), (apiGroup, resource, name, uid))

struct ResourceClaimStatus {
  std::optional<DeviceAllocation> allocation;
  std::vector<ClaimConsumer> reservedFor;
};
BOOST_DESCRIBE_STRUCT(ResourceClaimStatus, (), (allocation, reservedFor))

struct ResourceClaim {
  ObjectMeta metadata;
  ResourceClaimSpec spec;
  ResourceClaimStatus status;
};
BOOST_DESCRIBE_STRUCT(ResourceClaim, (), (metadata, spec, status))

struct ResourceClaimTemplateSpec {
  ObjectMeta metadata;
  RawJson spec;
};
BOOST_DESCRIBE_STRUCT(ResourceClaimTemplateSpec, (), (metadata, spec))

struct ResourceClaimTemplate {
  ObjectMeta metadata;
  ResourceClaimTemplateSpec spec;
};
BOOST_DESCRIBE_STRUCT(ResourceClaimTemplate, (), (metadata, spec))

}  // namespace kubeloop::api
