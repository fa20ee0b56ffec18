apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-script
  description: A script of a ConfigMap is the command.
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
            command: [/scripts/run.sh]
            args: [world]
            volumeMounts: [{name: scripts, mountPath: /scripts}]
          volumes: [{name: scripts, configMap: {name: scripts, defaultMode: 493}}]
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {logs: {pod: app, equals: "[app] hello world"}}
