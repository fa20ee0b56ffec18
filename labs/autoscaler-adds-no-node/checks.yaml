keepHealthy: {cost: 3, afterRestart: true, strict: true}
checks:
- name: Both pods of {{app}} run with their CPUs reserved
  say: The Deployment {{app}} has not rolled out two ready pods.
  object: deployment/{{ns}}/{{app}}
  matches: {status: {replicas: 2, updatedReplicas: 2, availableReplicas: 2}}
  also:
  - say: A pod of {{app}} has fewer than 3 CPUs reserved.
    objects: pods
    namespace: {{ns}}
    selector: app={{app}}
    matches:
      spec:
        $in:
        - {containers: [{resources: {requests: {cpu: {$gte: 3}}}}]}
        - {resources: {requests: {cpu: {$gte: 3}}}}
    count: {$gte: 2}
  - say: The autoscaler has not added two nodes.
    objects: nodes
    matches: {metadata: {annotations: {kubeloop.dev/added-to-pool: batch}}}
    count: {$gte: 2}
- name: The DaemonSet is unchanged
  say: The DaemonSet log-agent was changed.
  cost: 3
  untouched: {object: daemonset/kube-system/log-agent}
  brokenBy: kubectl -n kube-system set resources daemonset log-agent --requests=cpu=0
- name: The node system-1 is unchanged
  say: The node system-1 was changed.
  cost: 3
  untouched: {object: node/system-1}
  brokenBy: kubectl taint node system-1 dedicated=system:PreferNoSchedule
