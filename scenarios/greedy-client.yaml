# yaml-language-server: $schema=../docs/scenario.schema.json
# A client sends 10,000 requests a second. Its FlowSchema puts it into a level that serves one request at a time and
# answers the rest with 429. The scheduler has a level of its own, and places pods as fast as ever.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: greedy-client
  description: API Priority and Fairness throttles a greedy client, and the scheduler is not affected.
  labels: {suite: workloads}
spec:
  seed: 1
  times: [virtual]
  horizon: 1h
  templates:
    note: {apiVersion: v1, kind: ConfigMap, metadata: {labels: {from: greedy}}}
    web:
      apiVersion: v1
      kind: Pod
      metadata: {labels: {app: web}}
      spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
  steps:
  - create:
      object:
        apiVersion: rbac.authorization.k8s.io/v1
        kind: ClusterRoleBinding
        metadata: {name: greedy}
        roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
        subjects: [{apiGroup: rbac.authorization.k8s.io, kind: User, name: greedy}]
  - create:
      object:
        apiVersion: flowcontrol.apiserver.k8s.io/v1
        kind: PriorityLevelConfiguration
        metadata: {name: one-at-a-time}
        spec:
          type: Limited
          limited: {nominalConcurrencyShares: 0, borrowingLimitPercent: 0, limitResponse: {type: Reject}}
  - create:
      object:
        apiVersion: flowcontrol.apiserver.k8s.io/v1
        kind: FlowSchema
        metadata: {name: greedy}
        spec:
          matchingPrecedence: 1000
          priorityLevelConfiguration: {name: one-at-a-time}
          rules:
          - subjects: [{kind: User, user: {name: greedy}}]
            resourceRules: [{verbs: ["*"], apiGroups: ["*"], resources: ["*"], namespaces: ["*"]}]
  - load: {template: note, as: greedy, rate: 10000/s, for: 30ms, background: true}
  - create: {template: web, count: 5}
  - name: the scheduler places all pods during the flood
    wait: {objects: pods, selector: app=web, count: 5, condition: PodScheduled, within: 20ms}
    underFaults: false
  - wait: {objects: pods, selector: app=web, count: 5, condition: Ready, within: 60s}
  - name: the greedy client was served, but most of its 300 requests were refused
    assert: {objects: configmaps, selector: from=greedy, count: {$gt: 0, $lt: 150}}
    underFaults: false
