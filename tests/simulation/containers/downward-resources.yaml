apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: downward-resources
  description: A script computes its heap from the memory limit.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: jvm}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: ['echo "-Xmx$((MEM * 3 / 4))m, $CPU cpu"']
            resources: {limits: {cpu: 250m, memory: 128Mi}}
            env:
            - {name: MEM, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Mi}}}
            - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
  - wait: {object: pod/default/jvm, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: jvm, equals: "-Xmx96m, 1 cpu"}}
