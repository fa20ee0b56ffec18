apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: run-in-a-sandbox
  description: Untrusted code runs in the usual runtime.
spec:
  cluster: {nodes: 3}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: runner, namespace: "{{ns}}"}
      spec:
        replicas: 2
        strategy: {type: Recreate}
        selector: {matchLabels: {app: runner}}
        template:
          metadata: {labels: {app: runner}}
          spec:
            terminationGracePeriodSeconds: 1
            containers: [{name: runner, image: "busybox:1.36", command: [sleep, infinity]}]
  - sleep: 10m
  - assert: {objects: pods, namespace: "{{ns}}", condition: Ready, count: 2}
