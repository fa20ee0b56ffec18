// Typed views of HorizontalPodAutoscaler (autoscaling/v2), of the subresource scale, and of what the three metrics APIs
// answer.
#pragma once
#include "libs/api/codec/view.hpp"
#include "libs/api/resource.hpp"
#include "libs/api/views/core.hpp"

namespace kubeloop::api {

inline constexpr Resource kAutoscalers{"autoscaling", "v2", "horizontalpodautoscalers", "HorizontalPodAutoscaler",
                                       true};

struct MetricTarget {
  std::string type, value, averageValue;
  std::int64_t averageUtilization = 0;
};
BOOST_DESCRIBE_STRUCT(MetricTarget, (), (type, value, averageValue, averageUtilization))
struct MetricIdentifier {
  std::string name;
  RawJson selector;
};
BOOST_DESCRIBE_STRUCT(MetricIdentifier, (), (name, selector))
// The fields of all five types of source.
struct MetricSource {
  std::string name, container;      // Resource, ContainerResource
  MetricIdentifier metric;          // Pods, Object, External
  ObjectReference describedObject;  // Object
  MetricTarget target;
};
BOOST_DESCRIBE_STRUCT(MetricSource, (), (name, container, metric, describedObject, target))
struct MetricSpec {
  std::string type;
  MetricSource resource, containerResource, pods, object, external;

  bool is_of_resource() const { return type.ends_with("Resource"); }
  const MetricSource& source() const {
    if (is_of_resource()) return type == "Resource" ? resource : containerResource;
    return type == "Pods" ? pods : type == "Object" ? object : external;
  }
};
BOOST_DESCRIBE_STRUCT(MetricSpec, (), (type, resource, containerResource, pods, object, external))

struct ScalingPolicy {
  std::string type;
  std::int64_t value = 0, periodSeconds = 0;
};
BOOST_DESCRIBE_STRUCT(ScalingPolicy, (), (type, value, periodSeconds))
struct ScalingRules {
  std::optional<std::int64_t> stabilizationWindowSeconds;
  std::string selectPolicy, tolerance;
  std::vector<ScalingPolicy> policies;
};
BOOST_DESCRIBE_STRUCT(ScalingRules, (), (stabilizationWindowSeconds, selectPolicy, tolerance, policies))
struct ScalingBehavior {
  ScalingRules scaleUp, scaleDown;
};
BOOST_DESCRIBE_STRUCT(ScalingBehavior, (), (scaleUp, scaleDown))

struct AutoscalerSpec {
  ObjectReference scaleTargetRef;
  std::int64_t minReplicas = 1, maxReplicas = 0;
  std::vector<MetricSpec> metrics;
  std::optional<ScalingBehavior> behavior;
};
BOOST_DESCRIBE_STRUCT(AutoscalerSpec, (), (scaleTargetRef, minReplicas, maxReplicas, metrics, behavior))
struct AutoscalerStatus {
  std::string lastScaleTime;
  std::int64_t currentReplicas = 0, desiredReplicas = 0;
  RawJson currentMetrics;
  std::vector<Condition> conditions;
};
BOOST_DESCRIBE_STRUCT(AutoscalerStatus, (),
                      (lastScaleTime, currentReplicas, desiredReplicas, currentMetrics, conditions))
struct Autoscaler {
  ObjectMeta metadata;
  AutoscalerSpec spec;
  AutoscalerStatus status;
};
BOOST_DESCRIBE_STRUCT(Autoscaler, (), (metadata, spec, status))

struct ScaleCount {
  std::int64_t replicas = 0;
  std::string selector;  // only in the status
};
BOOST_DESCRIBE_STRUCT(ScaleCount, (), (replicas, selector))
struct Scale {
  ObjectMeta metadata;
  ScaleCount spec, status;
};
BOOST_DESCRIBE_STRUCT(Scale, (), (metadata, spec, status))

struct ContainerUsage {
  std::string name;
  StringMap usage;
};
BOOST_DESCRIBE_STRUCT(ContainerUsage, (), (name, usage))
// The fields of PodMetrics, MetricValue (custom.metrics.k8s.io) and ExternalMetricValue.
struct MetricSample {
  ObjectMeta metadata;
  ObjectReference describedObject;
  std::string timestamp, window, value;
  std::vector<ContainerUsage> containers;
};
BOOST_DESCRIBE_STRUCT(MetricSample, (), (metadata, describedObject, timestamp, window, value, containers))

}  // namespace kubeloop::api
