apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-in-another-zone
  description: A pod selects one zone, its volume is in another, and the node there has a taint.
spec:
  cluster:
    nodePools:
    - {name: west, count: 2, zones: [west]}
    - {name: east, count: 1, zones: [east], taints: [{key: dedicated, value: databases, effect: NoSchedule}]}
  steps:
  - apply:
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk-1}
      spec:
        capacity: {storage: 10Gi}
        accessModes: [ReadWriteOnce]
        storageClassName: manual
        local: {path: /mnt/disk-1}
        nodeAffinity:
          required: {nodeSelectorTerms: [{matchExpressions: [{key: topology.kubernetes.io/zone, operator: In, values: [east]}]}]}
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}
  - wait: {object: persistentvolumeclaim/default/data, matches: {status: {phase: Bound}}, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}}
      spec:
        replicas: 1
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            nodeSelector: {topology.kubernetes.io/zone: west}
            volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
            containers: [{name: main, image: "redis:7.4", volumeMounts: [{name: data, mountPath: /data}]}]
  - sleep: 9m
  - assert: {objects: pods, condition: PodScheduled=False, count: 1}
