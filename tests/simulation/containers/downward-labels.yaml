apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: downward-labels
  description: A file follows the labels of the pod.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: me, labels: {tier: web, track: canary}}
        spec:
          containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"], volumeMounts: [{name: info, mountPath: /info}]}]
          volumes: [{name: info, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}]
  - wait: {object: pod/default/me, condition: Ready, within: 60s}
  - exec-in: {pod: me, command: [cat, /info/labels], stdout: {equals: "tier=\"web\"\ntrack=\"canary\""}}
  - patch: {object: pod/default/me, with: {metadata: {labels: {track: stable}}}}
  - wait: {exec-in: {pod: me, command: [grep, track, /info/labels], stdout: {equals: 'track="stable"'}}, within: 2m}
