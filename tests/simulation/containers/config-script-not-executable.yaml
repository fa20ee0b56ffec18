apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-script-not-executable
  description: Without defaultMode the script cannot be run.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: ConfigMap
        metadata: {name: scripts}
        data:
          run.sh: |
            #!/bin/sh
            . "$(dirname "$0")/lib.sh"
            log "hello $1"
          lib.sh: 'log() { echo "[app] $*"; }'
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          containers:
          - name: main
            image: "busybox:1.36"
            command: [sh, -c]
            args: [/scripts/run.sh]
            volumeMounts: [{name: scripts, mountPath: /scripts}]
          volumes: [{name: scripts, configMap: {name: scripts}}]
  - wait: {object: pod/default/app, matches: {status: {containerStatuses: [{state: {terminated: {exitCode: 126}}}]}}, within: 60s}
  - assert: {logs: {pod: app, contains: "/scripts/run.sh: Permission denied"}}
