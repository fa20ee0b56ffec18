// Typed views of the workloads that only their own controllers and the checkers read: StatefulSet and DaemonSet with
// their ControllerRevisions, CronJob and ReplicationController. The others are in workload.hpp.
#pragma once
#include "libs/api/resource.hpp"
#include "libs/api/views/core.hpp"
#include "libs/api/views/workload.hpp"

namespace kubeloop::api {

inline constexpr Resource kStatefulSets{"apps", "v1", "statefulsets", "StatefulSet", true};
inline constexpr Resource kDaemonSets{"apps", "v1", "daemonsets", "DaemonSet", true};
inline constexpr Resource kControllerRevisions{"apps", "v1", "controllerrevisions", "ControllerRevision", true};
inline constexpr Resource kCronJobs{"batch", "v1", "cronjobs", "CronJob", true};
inline constexpr Resource kReplicationControllers{"", "v1", "replicationcontrollers", "ReplicationController", true};

struct ControllerRevision {
  ObjectMeta metadata;
  RawJson data;
  std::int64_t revision = 0;
};
BOOST_DESCRIBE_STRUCT(ControllerRevision, (), (metadata, data, revision))

struct RollingUpdate {
  std::string maxUnavailable, maxSurge;  // "1" or "25%"; "" when absent
  std::int64_t partition = 0;
};
BOOST_DESCRIBE_STRUCT(RollingUpdate, (), (maxUnavailable, maxSurge, partition))
struct UpdateStrategy {
  std::string type;
  std::optional<RollingUpdate> rollingUpdate;
};
BOOST_DESCRIBE_STRUCT(UpdateStrategy, (), (type, rollingUpdate))

// The template of a claim or of a Job.
struct ObjectTemplate {
  ObjectMeta metadata;
  RawJson spec;
};
BOOST_DESCRIBE_STRUCT(ObjectTemplate, (), (metadata, spec))

struct StatefulSetOrdinals {
  std::int64_t start = 0;
};
BOOST_DESCRIBE_STRUCT(StatefulSetOrdinals, (), (start))
struct ClaimRetentionPolicy {
  std::string whenDeleted, whenScaled;
};
BOOST_DESCRIBE_STRUCT(ClaimRetentionPolicy, (), (whenDeleted, whenScaled))
struct StatefulSetSpec {
  std::int64_t replicas = 1, minReadySeconds = 0, revisionHistoryLimit = 10;
  std::string serviceName, podManagementPolicy;
  SelectorSpec selector;
  RawJson template_;
  std::vector<ObjectTemplate> volumeClaimTemplates;
  UpdateStrategy updateStrategy;
  StatefulSetOrdinals ordinals;
  ClaimRetentionPolicy persistentVolumeClaimRetentionPolicy;
};
BOOST_DESCRIBE_STRUCT(StatefulSetSpec, (),
                      (replicas, minReadySeconds, revisionHistoryLimit, serviceName, podManagementPolicy, selector,
                       template_, volumeClaimTemplates, updateStrategy, ordinals, persistentVolumeClaimRetentionPolicy))
struct StatefulSetStatus {
  std::int64_t observedGeneration = 0, replicas = 0, readyReplicas = 0, availableReplicas = 0, currentReplicas = 0,
               updatedReplicas = 0, collisionCount = 0;
  std::string currentRevision, updateRevision;
  bool operator==(const StatefulSetStatus&) const = default;
};
BOOST_DESCRIBE_STRUCT(StatefulSetStatus, (),
                      (observedGeneration, replicas, readyReplicas, availableReplicas, currentReplicas, updatedReplicas,
                       collisionCount, currentRevision, updateRevision))
struct StatefulSet {
  ObjectMeta metadata;
  StatefulSetSpec spec;
  StatefulSetStatus status;
};
BOOST_DESCRIBE_STRUCT(StatefulSet, (), (metadata, spec, status))

struct DaemonSetSpec {
  std::int64_t minReadySeconds = 0, revisionHistoryLimit = 10;
  SelectorSpec selector;
  RawJson template_;
  UpdateStrategy updateStrategy;
};
BOOST_DESCRIBE_STRUCT(DaemonSetSpec, (), (minReadySeconds, revisionHistoryLimit, selector, template_, updateStrategy))
struct DaemonSetStatus {
  std::int64_t observedGeneration = 0, desiredNumberScheduled = 0, currentNumberScheduled = 0,
               updatedNumberScheduled = 0, numberMisscheduled = 0, numberReady = 0, numberAvailable = 0,
               numberUnavailable = 0;
  std::optional<std::int64_t> collisionCount;
  bool operator==(const DaemonSetStatus&) const = default;
};
BOOST_DESCRIBE_STRUCT(DaemonSetStatus, (),
                      (observedGeneration, desiredNumberScheduled, currentNumberScheduled, updatedNumberScheduled,
                       numberMisscheduled, numberReady, numberAvailable, numberUnavailable, collisionCount))
struct DaemonSet {
  ObjectMeta metadata;
  DaemonSetSpec spec;
  DaemonSetStatus status;
};
BOOST_DESCRIBE_STRUCT(DaemonSet, (), (metadata, spec, status))

struct CronJobSpec {
  std::string schedule, timeZone, concurrencyPolicy;
  std::optional<std::int64_t> startingDeadlineSeconds;
  std::int64_t successfulJobsHistoryLimit = 3, failedJobsHistoryLimit = 1;
  bool suspend = false;
  ObjectTemplate jobTemplate;
};
BOOST_DESCRIBE_STRUCT(CronJobSpec, (),
                      (schedule, timeZone, concurrencyPolicy, startingDeadlineSeconds, successfulJobsHistoryLimit,
                       failedJobsHistoryLimit, suspend, jobTemplate))
struct CronJobStatus {
  std::vector<ObjectReference> active;
  std::string lastScheduleTime, lastSuccessfulTime;
};
BOOST_DESCRIBE_STRUCT(CronJobStatus, (), (active, lastScheduleTime, lastSuccessfulTime))
struct CronJob {
  ObjectMeta metadata;
  CronJobSpec spec;
  CronJobStatus status;
};
BOOST_DESCRIBE_STRUCT(CronJob, (), (metadata, spec, status))

struct ReplicationControllerSpec {
  std::int64_t replicas = 1, minReadySeconds = 0;
  StringMap selector;
  RawJson template_;
};
BOOST_DESCRIBE_STRUCT(ReplicationControllerSpec, (), (replicas, minReadySeconds, selector, template_))
struct ReplicationController {
  ObjectMeta metadata;
  ReplicationControllerSpec spec;
  ReplicaSetStatus status;

  // The two kinds differ only in the form of the selector.
  ReplicaSet as_replica_set() const {
    return {metadata, {spec.replicas, spec.minReadySeconds, {spec.selector, {}}, spec.template_}, status};
  }
};
BOOST_DESCRIBE_STRUCT(ReplicationController, (), (metadata, spec, status))

}  // namespace kubeloop::api
