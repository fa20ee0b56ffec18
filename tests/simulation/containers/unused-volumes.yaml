apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: unused-volumes
  description: A pod waits only for the volumes that one of its containers mounts.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: unused}
        spec:
          containers: [{name: main, image: nginx}]
          volumes: &volumes
          - {name: secret, secret: {secretName: missing}}
          - {name: map, configMap: {name: missing}}
          - {name: projected, projected: {sources: [{secret: {name: missing}}]}}
          - {name: host, hostPath: {path: /missing, type: Directory}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: used}
        spec:
          initContainers: [{name: init, image: busybox, volumeMounts: [{name: map, mountPath: /data}]}]
          containers: [{name: main, image: nginx}]
          volumes: *volumes
  - wait: {object: pod/default/unused, condition: Ready, within: 60s}
  - sleep: 2m
  - assert: {object: pod/default/used, event: {reason: FailedMount}, matches: {status: {phase: Pending}}}
  - assert: {objects: events, matches: {reason: FailedMount}, count: 1}
