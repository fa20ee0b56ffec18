# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: high-availability
  description: The cluster survives the loss of an API server and an etcd member, but stalls without a quorum.
  labels: {suite: control-plane, topic: control-plane, featured: "true"}
spec:
  question: Does the cluster still work when API servers and etcd members fail?
  answer: >-
    It works with any one API server, and with a majority of etcd: two members of three. With only one member, nothing
    can be changed until another is back.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 2, etcdMembers: 3, apiservers: 3}
  setup:
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: app, image: nginx:1.27}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  steps:
  - component: {kill: apiserver-1}
  - component: {kill: etcd-1}
  - scale: {object: deployment/default/web, replicas: 3}
  - wait: {object: deployment/default/web, rolledOut: true, within: 90s}
  - component: {kill: etcd-2}
  - underFaults: false
    apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: note}}
    refused: {code: 503, message: no leader}
  - component: {start: etcd}
  - apply: {apiVersion: v1, kind: ConfigMap, metadata: {name: note}}
  - wait: {object: deployment/default/web, rolledOut: true, within: 90s}
