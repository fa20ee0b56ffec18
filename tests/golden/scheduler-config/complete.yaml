# A configuration that uses most fields.
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf, qps: 50, burst: 100}
leaderElection: {leaderElect: true, leaseDuration: 30s, resourceLock: leases, resourceName: second}
percentageOfNodesToScore: 30
podInitialBackoffSeconds: 2
profiles:
- schedulerName: default-scheduler
  plugins: {multiPoint: {enabled: [{name: NodeAffinity, weight: 7}], disabled: [{name: EBSLimits}]}}
- schedulerName: packing
  percentageOfNodesToScore: 0
  pluginConfig:
  - name: NodeResourcesFit
    args:
      kind: NodeResourcesFitArgs
      ignoredResourceGroups: [example.org]
      scoringStrategy:
        type: RequestedToCapacityRatio
        resources: [{name: cpu, weight: 2}]
        requestedToCapacityRatio: {shape: [{utilization: 0, score: 0}, {utilization: 100, score: 10}]}
  - {name: InterPodAffinity, args: {hardPodAffinityWeight: 0}}
  - {name: PodTopologySpread, args: {defaultingType: List, defaultConstraints: [{maxSkew: 1, topologyKey: rack, whenUnsatisfiable: ScheduleAnyway}]}}
extenders:
- {urlPrefix: "http://optional", prioritizeVerb: score, weight: 2, ignorable: true}
- {urlPrefix: "https://gpus", filterVerb: filter, httpTimeout: 30s, managedResources: [{name: example.com/gpu, ignoredByScheduler: true}]}
