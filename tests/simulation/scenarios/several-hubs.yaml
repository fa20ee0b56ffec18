# Three hubs on one etcd give out addresses and node ports at the same time, and each must show what the others wrote.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: several-hubs
  description: Services are created through three API servers at once.
  labels: {suite: mistakes}
spec:
  seed: 1
  times: [virtual]
  cluster: {nodes: 1, etcdMembers: 3, apiservers: 3}
  templates:
    service:
      apiVersion: v1
      kind: Service
      metadata: {labels: {app: many}}
      spec: {type: NodePort, ports: [{name: a, port: 80}, {name: b, port: 81}, {name: c, port: 82}]}
  steps:
  - apply: {inline: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}}
  - assert: {object: configmap/default/a, matches: {metadata: {name: a}}}
    at: 0s
  - create: {template: service, name: "s-{i}", count: 120}
  - wait: {objects: services, selector: app=many, count: 120, within: 60s}
