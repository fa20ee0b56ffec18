# yaml-language-server: $schema=../../docs/scenario.schema.json
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: members-die
  description: Pods still start while an API server and a member of etcd are dead, and after all members were.
spec:
  times: [real]
  cluster: {nodes: 1, etcdMembers: 3, apiservers: 3}
  steps:
  - component: {kill: apiserver-1}
  - component: {kill: etcd-1}
  - sleep: 5s  # etcd may have to elect a leader
  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: first}, spec: {containers: [{name: app, image: nginx:1.27}]}}}
  - wait: {object: pod/default/first, condition: Ready, within: 60s}
  - component: {start: apiserver-1}
  - component: {kill: etcd}
  - component: {start: etcd}
  - apply: {inline: {apiVersion: v1, kind: Pod, metadata: {name: second}, spec: {containers: [{name: app, image: nginx:1.27}]}}}
  - wait: {object: pod/default/second, condition: Ready, within: 60s}
  - assert: {object: pod/default/first, condition: Ready}
