apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: log-json-lines
  description: A service writes structured lines with printf.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: api}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args:
            - |
              for level in info warn; do
                printf '{"ts":"%s","level":"%s"}\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$level"
                sleep 2
              done
  - wait: {object: pod/default/api, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: api, contains: '"level":"info"}', matches: '"ts":"\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ","level":"warn"'}}
