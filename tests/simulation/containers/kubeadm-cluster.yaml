apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: kubeadm-cluster
  description: A cluster as kubeadm makes it has its static pods and add-ons, and keeps pods off the control plane.
spec:
  times: [virtual]
  restless: true
  cluster: {kubeadm: true, nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: app}
        spec:
          restartPolicy: Never
          containers:
          - {name: main, image: "busybox:1.36", command: [nslookup, kubernetes.default.svc.cluster.local]}
  - wait: {object: pod/default/app, shows: {STATUS: Completed}, within: 60s}
  - assert: {object: pod/default/app, matches: {spec: {nodeName: node-1}}}
  - sleep: 5m
  - assert: {object: pod/kube-system/kube-apiserver-controlplane, shows: {READY: 1/1, RESTARTS: "0"}}
  - assert: {object: pod/kube-system/etcd-controlplane, shows: {READY: 1/1, RESTARTS: "0"}}
  - assert: {object: node/controlplane, shows: {STATUS: Ready, ROLES: control-plane, VERSION: v1.35.0}}
