# yaml-language-server: $schema=../../docs/scenario.schema.json
# Misunderstanding: a changed ConfigMap reaches the pods that use it. Truth: the pods go on as they are. Files in a
# volume are renewed after a while, variables never, and a Deployment does not notice: somebody must restart its
# rollout.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: configmap-change-restarts-nothing
  description: A ConfigMap changes, and the Deployment that uses it does nothing until its rollout is restarted.
  labels: {suite: lessons}
spec:
  applyMode: kubectl
  times: [virtual]
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {color: blue}}
      - apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 2
          selector: {matchLabels: {app: web}}
          template:
            metadata: {labels: {app: web}}
            spec: {containers: [{name: nginx, image: "nginx:1.27", envFrom: [{configMapRef: {name: settings}}]}]}
  - wait: {object: deployment/default/web, shows: {READY: 2/2}, within: 60s}
  - underFaults: false
    always: {say: the ConfigMap does not touch the Deployment, object: deployment/default/web, unchanged: [metadata.generation, status], for: 10m}
  - patch: {object: configmap/default/settings, with: {data: {color: red}}}
  - sleep: 10m
  - assert: {objects: replicasets, selector: app=web, count: 1}
  - assert: {events: {reason: Created, count: 2}}
  - assert: {objects: pods, selector: app=web, shows: {STATUS: Running, RESTARTS: 0}, count: 2}
  - name: kubectl rollout restart deployment/web
    patch: {object: deployment/default/web, with: {spec: {template: {metadata: {annotations: {kubectl.kubernetes.io/restartedAt: "2026-01-01T00:00:00Z"}}}}}}
  - wait: {object: deployment/default/web, matches: {metadata: {annotations: {deployment.kubernetes.io/revision: "2"}}, status: {updatedReplicas: 2, replicas: 2, availableReplicas: 2}}, within: 2m}
  - assert: {objects: replicasets, selector: app=web, count: 2}
