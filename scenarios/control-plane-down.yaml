# yaml-language-server: $schema=../docs/scenario.schema.json
# Without a scheduler, a pod stays Pending without any event, and everything else keeps working.
# The killed scheduler still holds its lease, so the next one must wait until it expires (15 s) before it schedules.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: control-plane-down
  description: While the scheduler is down, new pods stay Pending without an event. A new scheduler must wait for the old one's lease.
  labels: {suite: control-plane}
spec:
  applyMode: kubectl
  seed: 1
  times: [real, virtual]
  cluster: {nodes: 3}
  steps:
  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: before}, spec: {containers: [{name: app, image: nginx:1.27}]}}}
  - wait: {object: pod/default/before, condition: Ready, within: 30s}
  - component: {kill: scheduler}
  - apply:
      inline:
      - {apiVersion: v1, kind: Pod, metadata: {name: waiting-1}, spec: {containers: [{name: app, image: nginx:1.27}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: waiting-2}, spec: {containers: [{name: app, image: nginx:1.27}]}}
  - sleep: 3s
  - assert: {object: pod/default/waiting-1, matches: {spec: {nodeName: null}, status: {phase: Pending}}}
  - assert: {object: pod/default/waiting-1, event: {reason: FailedScheduling, count: 0}}
  - assert: {object: pod/default/waiting-1, event: {reason: Scheduled, count: 0}}
  - assert: {object: pod/default/before, condition: Ready}
  - component: {start: scheduler}
  - sleep: 5s
  - underFaults: false  # another scheduler may have led meanwhile
    assert: {object: lease/kube-system/kube-scheduler, matches: {spec: {leaseDurationSeconds: 15, leaseTransitions: 0}}}
  - assert: {object: pod/default/waiting-1, matches: {spec: {nodeName: null}}}
  - underFaults: false
    wait: {object: lease/kube-system/kube-scheduler, matches: {spec: {leaseTransitions: 1}}, within: 60s}
  - wait: {object: pod/default/waiting-1, condition: Ready, within: 60s}
  - wait: {object: pod/default/waiting-2, condition: Ready, within: 60s}
