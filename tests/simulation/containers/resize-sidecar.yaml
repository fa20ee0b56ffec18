apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: resize-sidecar
  description: A sidecar is resized in place, and a memory limit below what a container uses is not applied.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
        apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          initContainers: [{name: side, image: "nginx:1.27", restartPolicy: Always, resources: {requests: {cpu: 100m}, limits: {cpu: 200m}}}]
          containers: [{name: main, image: "redis:7", resources: {requests: {memory: 1Mi}, limits: {memory: 64Mi}}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - patch: {object: pod/default/app, subresource: resize, with: {spec: {initContainers: [{name: side, resources: {limits: {cpu: 300m}}}]}}}
  - wait: {exec-in: {pod: app, container: side, command: [cat, /sys/fs/cgroup/cpu.max], stdout: {contains: "30000 "}}, within: 10s}
  - patch: {object: pod/default/app, subresource: resize, with: {spec: {containers: [{name: main, resources: {limits: {memory: 2Mi}}}]}}}
  - wait: {object: pod/app, expr: "self.status.conditions.exists(c, c.?message.orValue('').contains('below current usage'))", within: 30s}
