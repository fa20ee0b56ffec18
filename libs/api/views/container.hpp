// The typed view of a container as it stands in a pod's spec: what the kubelet, the scheduler and the checkers read.
#pragma once
#include "libs/api/views/meta.hpp"

namespace kubeloop::api {

struct ContainerPort {
  std::string name, protocol, hostIP;
  std::int64_t containerPort = 0, hostPort = 0;
};
BOOST_DESCRIBE_STRUCT(ContainerPort, (), (name, protocol, hostIP, containerPort, hostPort))

struct ResourceRequirements {
  StringMap requests, limits;  // quantities as written
  bool operator==(const ResourceRequirements&) const = default;
};
BOOST_DESCRIBE_STRUCT(ResourceRequirements, (), (requests, limits))

// What a probe or a hook does. Ports are numbers or names.
struct HttpHeader {
  std::string name, value;
};
BOOST_DESCRIBE_STRUCT(HttpHeader, (), (name, value))
struct HttpGetAction {
  std::string path, scheme, host, port;
  std::vector<HttpHeader> httpHeaders;
};
BOOST_DESCRIBE_STRUCT(HttpGetAction, (), (path, scheme, host, port, httpHeaders))
struct TcpSocketAction {
  std::string host, port;
};
BOOST_DESCRIBE_STRUCT(TcpSocketAction, (), (host, port))
struct GrpcAction {
  std::int64_t port = 0;
  std::string service;
};
BOOST_DESCRIBE_STRUCT(GrpcAction, (), (port, service))
struct ExecAction {
  std::vector<std::string> command;
};
BOOST_DESCRIBE_STRUCT(ExecAction, (), (command))
struct SleepAction {
  std::int64_t seconds = 0;
};
BOOST_DESCRIBE_STRUCT(SleepAction, (), (seconds))

struct Probe {
  std::int64_t initialDelaySeconds = 0, periodSeconds = 10, timeoutSeconds = 1, successThreshold = 1,
               failureThreshold = 3;
  std::optional<std::int64_t> terminationGracePeriodSeconds;
  std::optional<HttpGetAction> httpGet;
  std::optional<TcpSocketAction> tcpSocket;
  std::optional<GrpcAction> grpc;
  std::optional<ExecAction> exec;
};
BOOST_DESCRIBE_STRUCT(Probe, (),
                      (initialDelaySeconds, periodSeconds, timeoutSeconds, successThreshold, failureThreshold,
                       terminationGracePeriodSeconds, httpGet, tcpSocket, grpc, exec))

struct LifecycleHandler {
  std::optional<ExecAction> exec;
  std::optional<HttpGetAction> httpGet;
  std::optional<SleepAction> sleep;
};
BOOST_DESCRIBE_STRUCT(LifecycleHandler, (), (exec, httpGet, sleep))
struct Lifecycle {
  std::optional<LifecycleHandler> postStart, preStop;
};
BOOST_DESCRIBE_STRUCT(Lifecycle, (), (postStart, preStop))

// A reference to a ConfigMap or Secret, or to one of its keys.
struct ObjectKeyRef {
  std::string name, key;
  bool optional = false;
};
BOOST_DESCRIBE_STRUCT(ObjectKeyRef, (), (name, key, optional))
struct ObjectFieldSelector {
  std::string fieldPath;
};
BOOST_DESCRIBE_STRUCT(ObjectFieldSelector, (), (fieldPath))
struct ResourceFieldSelector {
  std::string containerName, resource, divisor;
};
BOOST_DESCRIBE_STRUCT(ResourceFieldSelector, (), (containerName, resource, divisor))
struct EnvVarSource {
  std::optional<ObjectKeyRef> configMapKeyRef, secretKeyRef;
  std::optional<ObjectFieldSelector> fieldRef;
  std::optional<ResourceFieldSelector> resourceFieldRef;
};
BOOST_DESCRIBE_STRUCT(EnvVarSource, (), (configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef))
struct EnvVar {
  std::string name, value;
  Boxed<EnvVarSource> valueFrom;
};
BOOST_DESCRIBE_STRUCT(EnvVar, (), (name, value, valueFrom))
struct EnvFromSource {
  std::string prefix;
  std::optional<ObjectKeyRef> configMapRef, secretRef;
};
BOOST_DESCRIBE_STRUCT(EnvFromSource, (), (prefix, configMapRef, secretRef))

struct VolumeMount {
  std::string name;
  SharedText mountPath, subPath, subPathExpr, recursiveReadOnly;
  bool readOnly = false;
  bool operator==(const VolumeMount&) const = default;
};
BOOST_DESCRIBE_STRUCT(VolumeMount, (), (name, mountPath, subPath, subPathExpr, recursiveReadOnly, readOnly))

struct Sysctl {
  std::string name, value;
};
BOOST_DESCRIBE_STRUCT(Sysctl, (), (name, value))
struct Capabilities {
  std::vector<std::string> add, drop;
};
BOOST_DESCRIBE_STRUCT(Capabilities, (), (add, drop))
// Of seccomp or AppArmor.
struct SecurityProfile {
  std::string type, localhostProfile;  // no type: none is set
};
BOOST_DESCRIBE_STRUCT(SecurityProfile, (), (type, localhostProfile))
// Of a pod or of a container; some members exist only in one of them.
struct SecurityContext {
  std::optional<bool> runAsNonRoot, readOnlyRootFilesystem, privileged, allowPrivilegeEscalation;
  std::optional<std::int64_t> runAsUser, runAsGroup, fsGroup;
  std::vector<std::int64_t> supplementalGroups;
  std::vector<Sysctl> sysctls;
  Capabilities capabilities;
  SecurityProfile seccompProfile, appArmorProfile;
};
BOOST_DESCRIBE_STRUCT(SecurityContext, (),
                      (runAsNonRoot, readOnlyRootFilesystem, runAsUser, runAsGroup, fsGroup, supplementalGroups,
                       sysctls, privileged, allowPrivilegeEscalation, capabilities, seccompProfile, appArmorProfile))

struct ExitCodeRule {
  std::string operator_;
  std::vector<std::int64_t> values;
};
BOOST_DESCRIBE_STRUCT(ExitCodeRule, (), (operator_, values))
struct ContainerRestartRule {
  std::string action;
  std::optional<ExitCodeRule> exitCodes;
};
BOOST_DESCRIBE_STRUCT(ContainerRestartRule, (), (action, exitCodes))
struct ContainerResizePolicy {
  std::string resourceName, restartPolicy;
};
BOOST_DESCRIBE_STRUCT(ContainerResizePolicy, (), (resourceName, restartPolicy))

struct Container {
  std::string name, image;
  SharedText imagePullPolicy, restartPolicy, terminationMessagePolicy, terminationMessagePath, workingDir;
  SharedText targetContainerName;  // of an ephemeral container: it sees the processes of that one
  std::vector<std::string> command, args;
  std::vector<ContainerPort> ports;
  std::vector<EnvVar> env;
  std::vector<EnvFromSource> envFrom;
  std::vector<VolumeMount> volumeMounts;
  std::vector<ContainerRestartRule> restartPolicyRules;
  std::vector<ContainerResizePolicy> resizePolicy;
  ResourceRequirements resources;
  Boxed<Probe> livenessProbe, readinessProbe, startupProbe;
  Boxed<Lifecycle> lifecycle;
  Boxed<SecurityContext> securityContext;
  bool stdin_ = false, stdinOnce = false, tty = false;
};
BOOST_DESCRIBE_STRUCT(Container, (),
                      (name, image, imagePullPolicy, restartPolicy, terminationMessagePolicy, command, args, ports, env,
                       envFrom, volumeMounts, restartPolicyRules, resizePolicy, resources, livenessProbe,
                       readinessProbe, startupProbe, lifecycle, securityContext, stdin_, stdinOnce, tty,
                       terminationMessagePath, workingDir, targetContainerName))
// Only a kubelet reads how a container is run.
template <>
inline constexpr std::string_view kDetails<Container> =
    "command args env envFrom volumeMounts livenessProbe readinessProbe startupProbe lifecycle securityContext "
    "terminationMessagePath terminationMessagePolicy workingDir ";

}  // namespace kubeloop::api
