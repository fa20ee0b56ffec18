# yaml-language-server: $schema=../../docs/scenario.schema.json
# Misunderstanding: `kubectl delete pod` stops a static pod, such as those of a control plane.
# Truth: its manifest lies on the node. The API server only has a mirror: it comes back, and the container never stopped.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: static-pods-belong-to-their-node
  description: A deleted mirror pod is recreated; the static pod stops only when its manifest is removed from the node.
  labels: {suite: lessons}
spec:
  applyMode: kubectl
  times: [virtual, real]
  cluster: {nodes: 2}
  steps:
  - name: a file appears in /etc/kubernetes/manifests of node-1
    apply:
      inline:
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: manifests-node-1, namespace: kube-system, labels: {kubeloop.dev/manifests-of: node-1}}
        data:
          web.yaml: |
            apiVersion: v1
            kind: Pod
            metadata: {name: web}
            spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {objects: pods, namespace: "*", condition: Ready, count: 1, within: 60s}
  - assert: {objects: pods, namespace: "*", count: 1, matches: {metadata: {name: web-node-1, ownerReferences: [{kind: Node, name: node-1}]}}}
  - delete: {objects: pods}
  - name: the mirror is back, and nothing was restarted
    wait: {objects: pods, namespace: "*", count: 1, matches: {metadata: {deletionTimestamp: null}, status: {phase: Running, containerStatuses: [{restartCount: 0}]}}, within: 30s}
  - delete: {object: configmap/kube-system/manifests-node-1}
  - name: without its manifest the pod ends
    wait: {objects: pods, namespace: "*", count: 0, within: 60s}
