# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: namespace-goes-away
  description: A namespace is deleted with everything in it, and waits for an object that has a finalizer.
  labels: {suite: flow, topic: owners, featured: "true"}
spec:
  question: Why does a deleted namespace stay Terminating?
  answer: >-
    The namespace controller must first delete everything in it, and an object with a finalizer stays until that
    finalizer is removed. Then the namespace goes too.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  setup:
  - apply: {inline: {apiVersion: v1, kind: Namespace, metadata: {name: team}}}
  - wait: {object: serviceaccount/team/default, within: 30s}
  - wait: {object: configmap/team/kube-root-ca.crt, within: 30s}
  - apply:
      inline:
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, namespace: team}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
      - {apiVersion: v1, kind: Service, metadata: {name: web, namespace: team}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: team}, data: {color: blue}}
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: held, namespace: team, finalizers: [example.com/holds-on]}}
  - wait: {object: deployment/team/web, rolledOut: true, within: 60s}
  steps:
  - delete: {object: namespace/team}
  - wait: {object: namespace/team, matches: {status: {phase: Terminating}}, within: 10s}
  - wait: {objects: pods, namespace: team, count: 0, within: 120s}
  - wait: {objects: deployments, namespace: team, count: 0, within: 60s}
  - wait: {object: namespace/team, condition: NamespaceFinalizersRemaining, within: 60s}
  - assert: {object: configmap/team/held, matches: {metadata: {finalizers: [example.com/holds-on]}}}
  - patch: {object: configmap/team/held, with: {metadata: {finalizers: null}}}
  - wait: {object: namespace/team, absent: true, within: 60s}
  - assert: {object: configmap/team/held, absent: true}
