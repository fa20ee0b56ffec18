apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-update
  description: A change reaches a volume, but neither a subPath nor a variable.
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
            args: ['while true; do echo "$(cat /config/level) $(cat /etc/level) $LEVEL"; sleep 5; done']
            env: [{name: LEVEL, valueFrom: {configMapKeyRef: {name: settings, key: level}}}]
            volumeMounts: [{name: settings, mountPath: /config}, {name: settings, mountPath: /etc/level, subPath: level}]
          volumes: [{name: settings, configMap: {name: settings}}]
  - wait: {logs: {pod: app, equals: info info info, tail: 1}, within: 60s}
  - patch: {object: configmap/default/settings, with: {data: {level: debug}}}
  - wait: {logs: {pod: app, equals: debug info info, tail: 1}, within: 2m}
  - wait: {object: pod/default/app, shows: {RESTARTS: 0}, within: 60s}
