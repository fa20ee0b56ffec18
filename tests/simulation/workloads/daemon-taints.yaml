# yaml-language-server: $schema=../../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: daemon-taints
  description: OnDelete waits for the user; a cordon changes nothing, NoSchedule spares the pod that is there, and NoExecute does not.
  labels: {suite: workloads}
spec:
  times: [virtual]
  cluster: {nodes: 2}
  steps:
  - apply:
      apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent}
      spec:
        updateStrategy: {type: OnDelete}
        revisionHistoryLimit: 0
        selector: {matchLabels: {app: agent}}
        template:
          metadata: {labels: {app: agent}}
          spec: {containers: [{name: main, image: "nginx:1.26"}]}
  - wait: {object: daemonset/agent, matches: {status: {numberAvailable: 2}}, within: 60s}
  - patch: {object: daemonset/agent, with: {spec: {template: {spec: {containers: [{name: main, image: "nginx:1.27"}]}}}}}
  - drain: {node: node-1, within: 10s}
  - sleep: 20s
  - assert: {object: daemonset/agent, matches: {status: {numberAvailable: 2, updatedNumberScheduled: null}}}
  - assert: {objects: controllerrevisions, count: 2}
  - delete: {objects: pods, selector: app=agent}
  - wait: {object: daemonset/agent, matches: {status: {numberAvailable: 2, updatedNumberScheduled: 2}}, within: 60s}
  - assert: {objects: controllerrevisions, count: 1}
  - patch: {object: node/node-2, with: {spec: {taints: [{key: full, effect: NoSchedule}]}}}
  - sustained: {object: daemonset/agent, matches: {status: {desiredNumberScheduled: 1, numberMisscheduled: 1}}, for: 20s, within: 30s}
  - patch: {object: node/node-2, with: {spec: {taints: [{key: full, effect: NoExecute}]}}}
  - sustained: {objects: pods, count: 1, for: 20s, within: 60s}
