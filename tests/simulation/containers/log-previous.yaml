apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: log-previous
  description: The log of a crashed container says why it crashed.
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
              if [ -f /state/seen ]; then echo second life; sleep 3600; fi
              touch /state/seen
              echo "fatal: no database" >&2
              exit 1
            volumeMounts: [{name: state, mountPath: /state}]
          volumes: [{name: state, emptyDir: {}}]
  - wait: {object: pod/default/app, shows: {READY: 1/1, RESTARTS: 1}, within: 60s}
  - wait: {logs: {pod: app, equals: second life}, within: 5s}
  - assert: {logs: {pod: app, equals: "fatal: no database", previous: true}}
