# yaml-language-server: $schema=../docs/scenario.schema.json
# A deleted pod gets SIGTERM and time to stop; its object is removed last. Ignoring SIGTERM uses up the whole grace period.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: graceful-deletion
  description: The containers of a deleted pod receive SIGTERM and stop; only then is the pod object removed.
  labels: {suite: flow}
spec:
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: Pod, metadata: {name: polite}, spec: {containers: [{name: app, image: nginx:1.27}]}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: stubborn}
        spec:
          terminationGracePeriodSeconds: 5
          containers: [{name: app, image: busybox:1.36, command: [sleep, "3600"]}]
  - wait: {object: pod/default/polite, condition: Ready, within: 30s}
  - wait: {object: pod/default/stubborn, condition: Ready, within: 30s}
  - delete: {object: pod/default/polite}
  - wait: {object: pod/default/polite, absent: true, within: 10s}
  - delete: {object: pod/default/stubborn}
  - sleep: 2s
  - assert: {object: pod/default/stubborn, matches: {metadata: {deletionGracePeriodSeconds: 5}}}
  - assert: {object: pod/default/stubborn, event: {reason: Killing, message: Stopping container app}}
  - wait: {object: pod/default/stubborn, absent: true, within: 15s}
