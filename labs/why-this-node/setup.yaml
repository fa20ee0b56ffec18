apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: why-this-node
  description: Of three nodes with an SSD, one is full, one is reserved and one is busy; an empty node has no SSD.
spec:
  cluster:
    nodePools:
    - {name: {{pool}}, count: 2, labels: {disk: ssd}}
    - {name: spare, count: 1, labels: {disk: ssd}, taints: [{key: spare, effect: PreferNoSchedule}]}
    - {name: plain, count: 1}
  steps:
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: large}
      spec:
        nodeName: {{pool}}-1
        containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: 3500m}}}]
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: medium}
      spec:
        nodeName: {{pool}}-2
        containers: [{name: main, image: "nginx:1.27", resources: {requests: {cpu: "2", memory: 4Gi}}}]
  - sleep: 5m
  - assert: {objects: pods, condition: Ready, count: 2}
