apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: signal-trap
  description: A trap drains the work and ends before the grace period does.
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
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args:
            - |
              drain() { echo draining; sleep 6; exit 0; }
              trap drain TERM INT
              echo serving
              sleep infinity &
              wait $!
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - delete: {object: pod/default/app}
  - wait: {logs: {pod: app, equals: "serving\ndraining"}, within: 4s}
  - wait: {object: pod/default/app, shows: {STATUS: Terminating}, within: 60s}
  - wait: {object: pod/default/app, absent: true, within: 12s}
