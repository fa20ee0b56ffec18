apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: config-items
  description: Items choose keys and their paths, and the volume is read-only.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: ConfigMap, metadata: {name: game}, data: {lives: "3", cheat: none}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: game, mountPath: /config}]}]
          volumes: [{name: game, configMap: {name: game, items: [{key: lives, path: player/lives}]}}]
  - wait: {object: pod/default/app, condition: Ready, within: 60s}
  - exec-in: {pod: app, command: [ls, /config], stdout: {equals: player}}
  - exec-in: {pod: app, command: [cat, /config/player/lives], stdout: {equals: "3"}}
  - exec-in: {pod: app, command: [touch, /config/new], exitCode: 1, stderr: {contains: Read-only file system}}
