apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: disk-blocks-rollout
  description: A rolling update waits for a disk that the old pod has on another node.
spec:
  cluster: {nodes: 2}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - wait: {objects: nodes, condition: Ready, count: 2, within: 60s}
  - patch: {object: node/node-2, with: {spec: {unschedulable: true}}}
  - apply: {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: disk}, provisioner: disk.kubeloop.dev}
  - apply:
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data, namespace: {{ns}}}
      spec: {storageClassName: disk, accessModes: [ReadWriteOnce], resources: {requests: {storage: "5Gi"}}}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            containers: [{name: app, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]
            volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
  - wait: {object: deployment/{{ns}}/{{app}}, shows: {READY: 1/1}, within: 2m}
  - patch: {object: node/node-2, with: {spec: {unschedulable: false}}}
  - patch: {object: node/node-1, with: {spec: {unschedulable: true}}}
  - sleep: 3m
  - patch: {object: deployment/{{ns}}/{{app}}, with: {spec: {template: {spec: {containers: [{name: app, image: "nginx:1.28"}]}}}}}
  - sleep: 6m
  - assert: {objects: pods, namespace: {{ns}}, shows: {STATUS: ContainerCreating}, count: 1}
