apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: volume-survives-restart
  description: An emptyDir survives a restart; the other files of the container do not.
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
              echo x >> /cache/runs; echo x >> /tmp/runs
              echo "volume $(wc -l < /cache/runs), container $(wc -l < /tmp/runs)"
              [ $(wc -l < /cache/runs) -ge 3 ] && sleep 3600
            volumeMounts: [{name: cache, mountPath: /cache}]
          volumes: [{name: cache, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {RESTARTS: 2, READY: 1/1}, within: 60s}
  - wait: {logs: {pod: app, equals: "volume 3, container 1"}, within: 5s}
  - wait: {object: pod/default/app, event: {reason: BackOff}, within: 60s}
