# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: configmap-change-restarts-nothing
  description: A ConfigMap changes, and the Deployment that uses it does nothing until its rollout is restarted.
  labels: {suite: lessons, topic: deployments}
spec:
  question: Do running pods get the new value when the ConfigMap of their environment variables changes?
  answer: >-
    No. Variables are set when a container starts, and the Deployment does not notice the change. Only new pods have the
    new value, for example after `kubectl rollout restart`.
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  setup:
  - apply:
      inline:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {COLOR: blue}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.27", envFrom: [{configMapRef: {name: settings}}]}]}
  - wait: {object: deployment/default/web, rolledOut: true, within: 60s}
  steps:
  - underFaults: false
    always: {say: the ConfigMap does not touch the Deployment, object: deployment/default/web, unchanged: [metadata.generation, status], for: 10m}
  - patch: {object: configmap/default/settings, with: {data: {COLOR: red}}}
  - sleep: 10m
  - wait: {objects: replicasets, selector: app=web, count: 1, within: 1s}
  - wait: {events: {reason: Killing, count: 0}, within: 1s}
  - wait: {objects: pods, selector: app=web, expr: "objects.all(p, p.status.phase == 'Running' && p.status.containerStatuses[0].restartCount == 0)", within: 1s}
  - underFaults: false  # a container that starts again reads the new value
    exec-in: {selector: app=web, command: [printenv, COLOR], stdout: {equals: blue}}
  - name: kubectl rollout restart deployment/web
    patch: {object: deployment/default/web, with: {spec: {template: {metadata: {annotations: {kubectl.kubernetes.io/restartedAt: "2026-01-01T00:00:00Z"}}}}}}
  - wait: {object: deployment/default/web, rolledOut: true, matches: {metadata: {annotations: {deployment.kubernetes.io/revision: "2"}}}, within: 2m}
  - wait: {objects: replicasets, selector: app=web, count: 2, within: 1s}
  - exec-in: {selector: app=web, command: [printenv, COLOR], stdout: {equals: red}}
