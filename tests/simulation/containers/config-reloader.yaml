apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-reloader
  description: A loop notices a new checksum of its configuration.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {level: info}}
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
              old=$(sha256sum /config/level)
              echo watching
              while sleep 5; do
                new=$(sha256sum /config/level)
                [ "$new" = "$old" ] || echo "reload: $(cat /config/level)"
                old=$new
              done
            volumeMounts: [{name: settings, mountPath: /config}]
          volumes: [{name: settings, configMap: {name: settings}}]
  - wait: {logs: {pod: app, equals: watching}, within: 60s}
  - patch: {object: configmap/default/settings, with: {data: {level: debug}}}
  - sleep: 2m
  - assert: {logs: {pod: app, equals: "watching\nreload: debug"}}
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
