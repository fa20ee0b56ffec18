apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: agent-misses-nodes
  description: A node selector and a taint each keep a DaemonSet from one node.
spec:
  cluster: {nodes: 3}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - patch: {object: node/node-1, with: {metadata: {labels: {pilot: "true"}}}}
  - patch: {object: node/node-3, with: {spec: {taints: [{key: team, value: {{team}}, effect: NoSchedule}]}}}
  - apply:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: {{app}}, namespace: {{ns}}}
      spec:
        selector: {matchLabels: {app: {{app}}}}
        template:
          metadata: {labels: {app: {{app}}}}
          spec:
            nodeSelector: {pilot: "true"}
            containers: [{name: main, image: "nginx:1.26"}]
  - sleep: 10m
  - assert: {object: daemonset/{{ns}}/{{app}}, matches: {status: {desiredNumberScheduled: 1, numberReady: 1}}}
