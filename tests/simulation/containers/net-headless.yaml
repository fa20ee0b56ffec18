apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: net-headless
  description: A pod with a subdomain has a name of its own.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - {apiVersion: v1, kind: Service, metadata: {name: peers}, spec: {selector: {app: peers}, ports: [{port: 80}], clusterIP: None}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: one, labels: {app: peers}}
        spec: {hostname: alpha, subdomain: peers, containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {object: pod/default/one, condition: Ready, within: 60s}
  - exec-in: {pod: one, command: [hostname, -f], stdout: {equals: alpha.peers.default.svc.cluster.local}}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: client, labels: {app: client}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/client, condition: Ready, within: 60s}
  - wait: {exec-in: {pod: client, command: [wget, -qO-, alpha.peers], stdout: {contains: nginx}}, within: 40s}
