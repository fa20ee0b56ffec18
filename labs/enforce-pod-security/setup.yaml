apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: enforce-pod-security
  description: A namespace without a standard has pods that would violate it.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: "{{ns}}"}}
  - wait: {object: "serviceaccount/{{ns}}/default", within: 60s}
  - apply:
    - apiVersion: apps/v1
      kind: Deployment
      metadata: {name: "{{app}}", namespace: "{{ns}}"}
      spec:
        replicas: 2
        selector: {matchLabels: {app: "{{app}}"}}
        template:
          metadata: {labels: {app: "{{app}}"}}
          spec:
            terminationGracePeriodSeconds: 1
            initContainers: [{name: prepare, image: "busybox:1.36", command: [echo, prepared]}]
            containers: [{name: web, image: "nginxinc/nginx-unprivileged:1.27"}]
    - apiVersion: v1
      kind: Pod
      metadata: {name: notes, namespace: "{{ns}}"}
      spec: &compliant
        terminationGracePeriodSeconds: 1
        securityContext: {runAsNonRoot: true, runAsUser: 1000, seccompProfile: {type: RuntimeDefault}}
        containers:
        - name: main
          image: busybox:1.36
          command: [sleep, infinity]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
    - apiVersion: v1
      kind: Pod
      metadata: {name: reader, namespace: "{{ns}}"}
      spec: {<<: *compliant, volumes: [{name: logs, hostPath: {path: /var/log}}]}
    - apiVersion: v1
      kind: Pod
      metadata: {name: scratch, namespace: "{{ns}}"}
      spec: {<<: *compliant, securityContext: {runAsNonRoot: true, runAsUser: 1000}}
  - sleep: 20m
  - assert: {objects: pods, namespace: "{{ns}}", condition: Ready, count: 5}
