apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-optional
  description: An optional ConfigMap appears in a running pod.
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
            args: ['echo waiting; until [ -f /config/level ]; do sleep 5; done; echo "level $(cat /config/level)"; sleep 3600']
            volumeMounts: [{name: settings, mountPath: /config}]
          volumes: [{name: settings, configMap: {name: settings, optional: true}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - apply: {inline: [{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {level: info}}]}
  - wait: {logs: {pod: app, equals: "waiting\nlevel info"}, within: 2m}
