# yaml-language-server: $schema=../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: deployment-rollout
  description: A Deployment is updated to a new image without downtime.
  labels: {suite: workloads, topic: deployments, featured: "true"}
spec:
  question: How does a Deployment replace its pods without downtime?
  answer: >-
    It creates a second ReplicaSet for the new template, and adds one new pod at a time. An old pod goes only when a new
    one is Ready, so three are always available.
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  setup:
  - apply:
      inline:
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web, labels: {app: web}}
        spec:
          replicas: 3
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.26"}]}
  - apply: {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - wait: {object: deployment/default/web, condition: Available, within: 60s}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  - wait: {objects: replicasets, selector: app=web, count: 1, within: 5s}
  - wait: {object: deployment/default/web, matches: {metadata: {annotations: {deployment.kubernetes.io/revision: "1"}}}, within: 5s}
  - wait: {objects: endpointslices, selector: kubernetes.io/service-name=web, count: 1, matches: {endpoints: {$all: {conditions: {ready: true}}}}, within: 30s}
  steps:
  - always: {noDowntime: {selector: app=web, minReady: 3}}
  - patch: {object: deployment/default/web, with: {spec: {template: {spec: {containers: [{name: nginx, image: "nginx:1.27"}]}}}}}
  - wait: {object: deployment/default/web, matches: {metadata: {annotations: {deployment.kubernetes.io/revision: "2"}}}, within: 30s}
  - wait:
      object: deployment/default/web
      rolledOut: true
      matches: {status: {conditions: [{type: Available, status: "True"}, {type: Progressing, status: "True", reason: NewReplicaSetAvailable}]}}
      within: 120s
  - wait: {objects: pods, selector: app=web, count: 0, matches: {metadata: {deletionTimestamp: null}, spec: {containers: [{image: "nginx:1.26"}]}}, within: 60s}
  - wait: {objects: replicasets, selector: app=web, count: 2, within: 5s}
  - wait: {objects: replicasets, selector: app=web, count: 1, matches: {spec: {replicas: 0}, status: {replicas: 0}}, within: 5s}
