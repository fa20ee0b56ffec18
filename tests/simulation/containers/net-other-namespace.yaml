apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: net-other-namespace
  description: A short name works only in the namespace of the Service.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web, labels: {app: web}}
        spec: {containers: [{name: nginx, image: "nginx:1.27"}]}
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
  - wait: {reachable: {service: web}, within: 60s}
  - apply: {inline: [{apiVersion: v1, kind: Namespace, metadata: {name: team}}]}
  - wait: {object: serviceaccount/team/default, within: 60s}
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: client, namespace: team}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/team/client, condition: Ready, within: 60s}
  - exec-in: {pod: client, command: [wget, -qO-, web], namespace: team, exitCode: 1, stderr: {contains: "bad address 'web'"}}
  - exec-in: {pod: client, command: [wget, -qO-, web.default], namespace: team, stdout: {contains: nginx}}
  - exec-in:
      pod: client
      command: [cat, /etc/resolv.conf]
      namespace: team
      stdout: {contains: [search team.svc.cluster.local svc.cluster.local cluster.local, "ndots:5"]}
