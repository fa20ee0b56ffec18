apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: net-host-aliases
  description: Host aliases are in /etc/hosts, and programs use them.
spec:
  times: [virtual]
  restless: true
  cluster: {nodes: 1}
  steps:
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec: {hostAliases: [{ip: 127.0.0.1, hostnames: [shop.test]}], containers: [{name: nginx, image: "nginx:1.27"}]}
  - wait: {object: pod/default/web, condition: Ready, within: 60s}
  - exec-in: {pod: web, command: [grep, shop, /etc/hosts], stdout: {equals: "127.0.0.1\tshop.test"}}
  - wait: {exec-in: {pod: web, command: [curl, -sI, shop.test], stdout: {contains: HTTP/1.1 200 OK}}, within: 5s}
