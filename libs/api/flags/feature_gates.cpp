// The feature gates of Kubernetes v1.35 with their defaults. Source: pkg/features/kube_features.go.
#include "libs/api/flags/feature_gates.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "libs/api/flags/given_flags.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::api {
namespace {

// These may have either value: they only tune, or concern real nodes. MaxUnavailableStatefulSet is simulated.
constexpr std::string_view kFreeGates =
    "APIResponseCompression APIServerTracing APIServingWithRoutine BtreeWatchCache ClientsAllowCBOR ClientsPreferCBOR "
    "ConcurrentWatchObjectDecode ConsistentListFromCache ContextualLogging DeclarativeValidation "
    "DetectCacheInconsistency EventedPLEG InOrderInformers InOrderInformersBatchProcess InformerResourceVersion "
    "KubeletInUserNamespace ListFromCacheSnapshot LoggingAlphaOptions LoggingBetaOptions MaxUnavailableStatefulSet "
    "OpportunisticBatching ResilientWatchCacheInitialization RotateKubeletServerCertificate SchedulerAsyncAPICalls "
    "SeparateCacheWatchRPC SizeBasedListCostEstimate StorageNamespaceIndex StreamingCollectionEncodingToJSON "
    "StreamingCollectionEncodingToProtobuf UnauthenticatedHTTP2DOSMitigation WatchCacheInitializationPostStartHook "
    "WatchListClient";

constexpr std::string_view kGatesThatAreOn =
    "APIServerIdentity AggregatedDiscoveryRemoveBetaType AllowParsingUserUIDFromCertAuth "
    "AnonymousAuthConfigurableEndpoints AnyVolumeDataSource AuthorizeNodeWithSelectors "
    "AuthorizePodWebsocketUpgradeCreatePermission AuthorizeWithSelectors CPUManagerPolicyBetaOptions "
    "CPUManagerPolicyOptions CRDValidationRatcheting CSIMigrationPortworx CSIServiceAccountTokenSecrets "
    "ClearingNominatedNodeNameAfterBinding ContainerCheckpoint ContainerRestartRules CustomResourceFieldSelectors "
    "DRAAdminAccess DRAPrioritizedList DRAResourceClaimDeviceStatus DRASchedulerFilterTimeout "
    "DeploymentReplicaSetTerminatingReplicas DisableAllocatorDualWrite DisableCPUQuotaWithExclusiveCPUs "
    "DisableNodeKubeProxyVersion DynamicResourceAllocation EnvFiles ExecProbeTimeout "
    "ExternalServiceAccountTokenSigner GracefulNodeShutdown GracefulNodeShutdownBasedOnPodPriority "
    "HPAConfigurableTolerance HonorPVReclaimPolicy HostnameOverride ImageMaximumGCAge ImageVolume "
    "InPlacePodVerticalScaling JobBackoffLimitPerIndex JobManagedBy JobPodReplacementPolicy JobSuccessPolicy "
    "KubeletCgroupDriverFromCRI KubeletCrashLoopBackOffMax KubeletEnsureSecretPulledImages KubeletFineGrainedAuthz "
    "KubeletPSI KubeletPodResourcesDynamicResources KubeletPodResourcesGet KubeletPodResourcesListUseActivePods "
    "KubeletSeparateDiskGC KubeletServiceAccountTokenForCredentialProviders KubeletTracing LogarithmicScaleDown "
    "MatchLabelKeysInPodAffinity MatchLabelKeysInPodTopologySpread MatchLabelKeysInPodTopologySpreadSelectorMerge "
    "MemoryManager MultiCIDRServiceAllocator MutableCSINodeAllocatableCount NFTablesProxyMode "
    "NodeInclusionPolicyInPodTopologySpread NodeLogQuery NodeSwap NominatedNodeNameForExpectation OpenAPIEnums "
    "OrderedNamespaceDeletion PodDeletionCost PodLevelResources PodLifecycleSleepAction "
    "PodLifecycleSleepActionAllowZero PodObservedGenerationTracking PodReadyToStartContainersCondition "
    "PodSchedulingReadiness PodTopologyLabelsAdmission PortForwardWebsockets PreferSameTrafficDistribution "
    "PreventStaticPodAPIReferences ProcMountType RecoverVolumeExpansionFailure RecursiveReadOnlyMounts "
    "RelaxedDNSSearchValidation RelaxedEnvironmentVariableValidation ReloadKubeletServerCertificateFile "
    "RemoteRequestHeaderUID RetryGenerateName SELinuxChangePolicy SELinuxMountReadWriteOncePod "
    "SchedulerAsyncPreemption SchedulerPopFromBackoffQ SchedulerQueueingHints SeparateTaintEvictionController "
    "ServiceAccountNodeAudienceRestriction ServiceAccountTokenJTI ServiceAccountTokenNodeBinding "
    "ServiceAccountTokenNodeBindingValidation ServiceAccountTokenPodNodeInfo ServiceTrafficDistribution "
    "SidecarContainers StatefulSetSemanticRevisionComparison StorageVersionHash StructuredAuthenticationConfiguration "
    "StructuredAuthenticationConfigurationEgressSelector StructuredAuthenticationConfigurationJWKSMetrics "
    "StructuredAuthorizationConfiguration SupplementalGroupsPolicy SystemdWatchdog "
    "TokenRequestServiceAccountUIDValidation TopologyAwareHints TopologyManagerPolicyBetaOptions "
    "TopologyManagerPolicyOptions TranslateStreamCloseWebsocketRequests UserNamespacesSupport VolumeAttributesClass "
    "WatchList WinDSR WinOverlay WindowsGracefulNodeShutdown";

constexpr std::string_view kGatesThatAreOff =
    "AllAlpha AllowDNSOnlyNodeCSR AllowInsecureKubeletCertificateSigningRequests "
    "AllowOverwriteTerminationGracePeriodSeconds AllowUnsafeMalformedObjectDeletion CBORServingAndStorage "
    "CPUManagerPolicyAlphaOptions CRDObservedGenerationTracking CSIVolumeHealth ChangeContainerStatusOnKubeletRestart "
    "CloudControllerManagerWatchBasedRoutesReconciliation CloudControllerManagerWebhook ClusterTrustBundle "
    "ClusterTrustBundleProjection ComponentFlagz ComponentStatusz ConstrainedImpersonation ContainerStopSignals "
    "CoordinatedLeaderElection CrossNamespaceVolumeDataSource CustomCPUCFSQuotaPeriod DRAConsumableCapacity "
    "DRADeviceBindingConditions DRADeviceTaintRules DRADeviceTaints DRAExtendedResource DRAPartitionableDevices "
    "DeclarativeValidationTakeover GangScheduling GenericWorkload GitRepoVolumeDriver HPAScaleToZero "
    "InPlacePodLevelResourcesVerticalScaling InPlacePodVerticalScalingAllocatedStatus "
    "InPlacePodVerticalScalingExclusiveCPUs InPlacePodVerticalScalingExclusiveMemory InTreePluginPortworxUnregister "
    "KMSv1 KubeletRegistrationGetOnExistsOnly LocalStorageCapacityIsolationFSQuotaMonitoring MemoryQoS "
    "MutablePVNodeAffinity MutablePodResourcesForSuspendedJobs MutableSchedulingDirectivesForSuspendedJobs "
    "MutatingAdmissionPolicy NodeDeclaredFeatures PodAndContainerStatsFromCRI PodCertificateRequest "
    "PodLogsQuerySplitStreams QOSReserved ReduceDefaultCrashLoopBackOffDecay RelaxedServiceNameValidation "
    "ResourceHealthStatus RestartAllContainersOnContainerExits RuntimeClassInImageCriApi SELinuxMount "
    "StorageCapacityScoring StorageVersionAPI StorageVersionMigrator StrictIPCIDRValidation "
    "TaintTolerationComparisonOperators TopologyManagerPolicyAlphaOptions UnknownVersionInteroperabilityProxy "
    "UserNamespacesHostNetworkSupport VolumeLimitScaling WatchFromStorageWithoutResourceVersion "
    "WindowsCPUAndMemoryAffinity WindowsHostNetwork";

// Why the gate cannot have this value, or "".
std::string check_feature_gate(std::string_view name, std::optional<bool> value) {
  const auto is_among = [name](std::string_view gates) { return std::ranges::count(split(gates, ' '), name) > 0; };
  const bool is_on = is_among(kGatesThatAreOn), is_off = is_among(kGatesThatAreOff), is_free = is_among(kFreeGates);
  if (!is_on && !is_off && !is_free && name != "AllBeta") return fmt::format("unrecognized feature gate: {}", name);
  if (!value) return fmt::format("missing bool value for {}", name);
  if (is_free || (*value ? is_on : is_off)) return "";
  return fmt::format("{}={} is not simulated", name, *value);
}

}  // namespace

Result<std::map<std::string, bool>> parse_feature_gates(std::string_view settings) {
  constexpr std::string_view kComponent = "kube:";
  std::string text(settings);
  std::erase_if(text, is_space);
  std::map<std::string, bool> gates;
  for (auto setting : split(text, ',')) {
    if (setting.starts_with(kComponent)) setting.remove_prefix(kComponent.size());
    if (setting.empty()) continue;
    const auto parts = split(setting, '=');
    const auto value = parts.size() == 2 ? parse_go_bool(parts[1]) : std::nullopt;
    if (auto problem = check_feature_gate(parts[0], value); !problem.empty()) {
      return failure(400, "BadRequest", std::move(problem));
    }
    gates[std::string(parts[0])] = value.value_or(false);
  }
  return gates;
}

}  // namespace kubeloop::api
