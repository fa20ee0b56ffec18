# yaml-language-server: $schema=../../docs/scenario.schema.json
# Misunderstanding: a Pending pod waits for a free node. Truth: Pending only says that not all containers have been
# started. Some pods have no node yet; others have one, and wait there for an image or a volume. The conditions and
# events tell which.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: pending-has-many-causes
  description: Four pods are Pending for four reasons, two of them on a node.
  labels: {suite: lessons}
spec:
  applyMode: kubectl
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: Pod, metadata: {name: too-big}, spec: {containers: [{name: app, image: "nginx:1.27", resources: {requests: {cpu: "1000"}}}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: gated}, spec: {schedulingGates: [{name: example.com/approval}], containers: [{name: app, image: "nginx:1.27"}]}}
      - {apiVersion: v1, kind: Pod, metadata: {name: no-image}, spec: {containers: [{name: app, image: "nginx:1.72"}]}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: no-volume}
        spec:
          volumes: [{name: settings, configMap: {name: absent}}]
          containers: [{name: app, image: "nginx:1.27", volumeMounts: [{name: settings, mountPath: /settings}]}]
  - sleep: 30s
  - assert: {objects: pods, matches: {status: {phase: Pending}}, count: 4}
  - assert:
      object: pod/default/too-big
      shows: {STATUS: Pending}
      matches: {spec: {nodeName: null}, status: {conditions: [{type: PodScheduled, status: "False", reason: Unschedulable, message: {$regex: "^0/1 nodes are available: 1 Insufficient cpu"}}]}}
  - assert: {object: pod/default/too-big, event: {reason: FailedScheduling, message: "0/1 nodes are available: 1 Insufficient cpu"}}
  - assert:
      object: pod/default/gated
      shows: {STATUS: SchedulingGated}
      matches: {spec: {nodeName: null}, status: {conditions: [{type: PodScheduled, status: "False", reason: SchedulingGated}]}}
  - assert: {object: pod/default/no-image, shows: {STATUS: {$in: [ErrImagePull, ImagePullBackOff]}}, matches: {spec: {nodeName: node-1}}}
  - assert: {object: pod/default/no-volume, shows: {STATUS: ContainerCreating}, matches: {spec: {nodeName: node-1}}}
  - assert: {object: pod/default/no-volume, event: {reason: FailedMount, message: 'MountVolume.SetUp failed for volume "settings" : configmap "absent" not found'}}
  - name: the gate is removed
    patch: {object: pod/default/gated, with: {spec: {schedulingGates: null}}}
  - wait: {object: pod/default/gated, condition: Ready, within: 30s}
