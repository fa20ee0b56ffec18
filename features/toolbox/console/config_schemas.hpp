// The fields of the configuration files of the kubelet and kubeadm, and the flags of the kubelet.
// A field is NAME:TYPE or NAME { FIELDS }. NAME[] is a list of those, and NAME* a map. Without a type it is a string;
// b is a Boolean, i an integer, f any number, d a duration, and x is not checked. $NAME stands for those fields.
#pragma once
#include <string_view>

namespace kubeloop::kubelet_sim {

inline constexpr std::string_view kConfigSchemas = R"(
$kind { apiVersion kind }
$taint { key value effect timeAdded:x }
$image { imageRepository imageTag }
$process { extraArgs[] { name value } extraEnvs[] { name value valueFrom:x } }
$component { $process extraVolumes[] { name hostPath mountPath readOnly:b pathType } }
$endpoint { localAPIEndpoint { advertiseAddress bindPort:i } certificateKey }
$run { $kind dryRun:b skipPhases[] timeouts { controlPlaneComponentHealthCheck:d kubeletHealthCheck:d
  kubernetesAPICall:d etcdAPICall:d tlsBootstrap:d discovery:d upgradeManifests:d } }
$node { patches { directory } nodeRegistration { name criSocket taints[] { $taint } kubeletExtraArgs[] { name value }
  ignorePreflightErrors[] imagePullPolicy imagePullSerial:b } }
ClusterConfiguration { $kind apiServer { $component certSANs[] } controllerManager { $component } scheduler {
  $component } caCertificateValidityPeriod:d certificateValidityPeriod:d certificatesDir clusterName
  controlPlaneEndpoint dns { $image disabled:b } proxy { disabled:b } encryptionAlgorithm featureGates*:b
  imageRepository kubernetesVersion networking { serviceSubnet podSubnet dnsDomain } etcd { local { $image $process
  dataDir serverCertSANs[] peerCertSANs[] } external { endpoints[] caFile certFile keyFile } } }
InitConfiguration { $run $node $endpoint bootstrapTokens[] { token:x description ttl:d expires:x usages[] groups[] } }
JoinConfiguration { $run $node caCertPath controlPlane { $endpoint } discovery { tlsBootstrapToken file {
  kubeConfigPath } bootstrapToken { token apiServerEndpoint caCertHashes[] unsafeSkipCAVerification:b } } }
ResetConfiguration { $run certificatesDir cleanupTmpDir:b criSocket force:b ignorePreflightErrors[] unmountFlags[] }
KubeletConfiguration { $kind address allowedUnsafeSysctls[] authentication { anonymous { enabled:b } webhook {
  enabled:b cacheTTL:d } x509 { clientCAFile } } authorization { mode webhook { cacheAuthorizedTTL:d
  cacheUnauthorizedTTL:d } } cgroupDriver cgroupRoot cgroupsPerQOS:b clusterDNS[] clusterDomain
  configMapAndSecretChangeDetectionStrategy containerLogMaxFiles:i containerLogMaxSize containerLogMaxWorkers:i
  containerLogMonitorInterval:d containerRuntimeEndpoint contentType cpuCFSQuota:b cpuCFSQuotaPeriod:d
  cpuManagerPolicy cpuManagerPolicyOptions* cpuManagerReconcilePeriod:d crashLoopBackOff { maxContainerRestartPeriod:d
  } enableContentionProfiling:b enableControllerAttachDetach:b enableDebugFlagsHandler:b enableDebuggingHandlers:b
  enableProfilingHandler:b enableServer:b enableSystemLogHandler:b enableSystemLogQuery:b enforceNodeAllocatable[]
  eventBurst:i eventRecordQPS:i evictionHard* evictionMaxPodGracePeriod:i evictionMinimumReclaim*
  evictionPressureTransitionPeriod:d evictionSoft* evictionSoftGracePeriod* failCgroupV1:b failSwapOn:b
  featureGates*:b fileCheckFrequency:d hairpinMode healthzBindAddress healthzPort:i httpCheckFrequency:d
  imageGCHighThresholdPercent:i imageGCLowThresholdPercent:i imageMaximumGCAge:d imageMinimumGCAge:d
  imagePullCredentialsVerificationPolicy imageServiceEndpoint iptablesDropBit:i iptablesMasqueradeBit:i
  kernelMemcgNotification:b kubeAPIBurst:i kubeAPIQPS:i kubeReserved* kubeReservedCgroup kubeletCgroups
  localStorageCapacityIsolation:b logging:x makeIPTablesUtilChains:b maxOpenFiles:i maxParallelImagePulls:i maxPods:i
  memoryManagerPolicy memorySwap { swapBehavior } memoryThrottlingFactor:f mergeDefaultEvictionSettings:b
  nodeLeaseDurationSeconds:i nodeStatusMaxImages:i nodeStatusReportFrequency:d nodeStatusUpdateFrequency:d
  oomScoreAdj:i podCIDR podLogsDir podPidsLimit:i podsPerCore:i port:i preloadedImagesVerificationAllowlist[]
  protectKernelDefaults:b providerID qosReserved* readOnlyPort:i registerNode:b registerWithTaints[] { $taint }
  registryBurst:i registryPullQPS:i reservedMemory:x reservedSystemCPUs resolvConf rotateCertificates:b runOnce:b
  runtimeRequestTimeout:d seccompDefault:b serializeImagePulls:b serverTLSBootstrap:b showHiddenMetricsForVersion
  shutdownGracePeriod:d shutdownGracePeriodByPodPriority:x shutdownGracePeriodCriticalPods:d singleProcessOOMKill:b
  staticPodPath staticPodURL staticPodURLHeader:x streamingConnectionIdleTimeout:d syncFrequency:d systemCgroups
  systemReserved* systemReservedCgroup tlsCertFile tlsCipherSuites[] tlsMinVersion tlsPrivateKeyFile
  topologyManagerPolicy topologyManagerPolicyOptions* topologyManagerScope tracing:x userNamespaces { idsPerPod:i }
  volumePluginDir volumeStatsAggPeriod:d }
)";

// The flags of the kubelet. A flag with ! takes no value.
inline constexpr std::string_view kKubeletFlags =
    " address allowed-unsafe-sysctls anonymous-auth! application-metrics-count-limit authentication-token-webhook! "
    "authentication-token-webhook-cache-ttl authorization-mode authorization-webhook-cache-authorized-ttl "
    "authorization-webhook-cache-unauthorized-ttl boot-id-file bootstrap-kubeconfig cert-dir cgroup-driver cgroup-root "
    "cgroups-per-qos! client-ca-file cloud-provider cluster-dns cluster-domain config config-dir container-hints "
    "container-log-max-files container-log-max-size container-runtime-endpoint containerd containerd-namespace "
    "contention-profiling! cpu-cfs-quota! cpu-cfs-quota-period cpu-manager-policy cpu-manager-policy-options "
    "cpu-manager-reconcile-period enable-controller-attach-detach! enable-debugging-handlers! enable-load-reader! "
    "enable-server! enforce-node-allocatable event-burst event-qps event-storage-age-limit event-storage-event-limit "
    "eviction-hard eviction-max-pod-grace-period eviction-minimum-reclaim eviction-pressure-transition-period "
    "eviction-soft eviction-soft-grace-period exit-on-lock-contention! experimental-allocatable-ignore-eviction! "
    "experimental-mounter-path fail-cgroupv1! fail-swap-on! feature-gates file-check-frequency "
    "global-housekeeping-interval hairpin-mode healthz-bind-address healthz-port help! hostname-override "
    "housekeeping-interval http-check-frequency image-credential-provider-bin-dir image-credential-provider-config "
    "image-gc-high-threshold image-gc-low-threshold image-service-endpoint kernel-memcg-notification! kube-api-burst "
    "kube-api-content-type kube-api-qps kube-reserved kube-reserved-cgroup kubeconfig kubelet-cgroups "
    "local-storage-capacity-isolation! lock-file log-cadvisor-usage! log-flush-frequency log-json-info-buffer-size "
    "log-json-split-stream! log-text-info-buffer-size log-text-split-stream! logging-format machine-id-file "
    "make-iptables-util-chains! manifest-url manifest-url-header max-open-files max-pods maximum-dead-containers "
    "maximum-dead-containers-per-container memory-manager-policy minimum-container-ttl-duration "
    "minimum-image-ttl-duration node-ip node-labels node-status-max-images node-status-update-frequency oom-score-adj "
    "pod-cidr pod-manifest-path pod-max-pids pods-per-core port protect-kernel-defaults! provider-id qos-reserved "
    "read-only-port register-node! register-with-taints registry-burst registry-qps reserved-cpus reserved-memory "
    "resolv-conf root-dir rotate-certificates! rotate-server-certificates! runonce! runtime-cgroups "
    "runtime-request-timeout seccomp-default! serialize-image-pulls! storage-driver-buffer-duration storage-driver-db "
    "storage-driver-host storage-driver-password storage-driver-secure! storage-driver-table storage-driver-user "
    "streaming-connection-idle-timeout sync-frequency system-cgroups system-reserved system-reserved-cgroup "
    "tls-cert-file tls-cipher-suites tls-min-version tls-private-key-file topology-manager-policy "
    "topology-manager-policy-options topology-manager-scope v version vmodule volume-plugin-dir "
    "volume-stats-agg-period ";

}  // namespace kubeloop::kubelet_sim
