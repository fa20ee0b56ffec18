apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: init-order
  description: Init containers run one after the other.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          initContainers:
          - name: first
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["sleep 5; echo first >> /work/order"]
            volumeMounts: [{name: work, mountPath: /work}]
          - name: second
            image: "busybox:1.36"
            command: [sh, -c]
            args: ["sleep 5; echo second >> /work/order"]
            volumeMounts: [{name: work, mountPath: /work}]
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: [cat /work/order]
            volumeMounts: [{name: work, mountPath: /work}]
          volumes: [{name: work, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {STATUS: "Init:1/2"}, within: 60s}
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "first\nsecond"}}
