apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: confine-with-profiles
  description: An agent whose container has turned seccomp off.
spec:
  cluster: {nodes: 2}
  steps:
  - apply:
    - {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
    - apiVersion: apps/v1
      kind: DaemonSet
      metadata: {name: agent, namespace: "{{ns}}"}
      spec:
        selector: {matchLabels: {app: agent}}
        updateStrategy: {rollingUpdate: {maxUnavailable: 2}}
        template:
          metadata: {labels: {app: agent}}
          spec:
            terminationGracePeriodSeconds: 1
            containers:
            - name: agent
              image: busybox:1.36
              command: [sleep, infinity]
              securityContext: {seccompProfile: {type: Unconfined}}
  - sleep: 10m
  - assert: {objects: pods, namespace: "{{ns}}", condition: Ready, count: 2}
