# yaml-language-server: $schema=../docs/scenario.schema.json
# A pod accepts all connections until a NetworkPolicy selects it. `reaches` names the rule that decides; `exec-in` shows what
# the client sees: no refusal, only silence.
apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: network-policy
  description: A NetworkPolicy blocks a client until it has the right label.
  labels: {suite: flow}
spec:
  applyMode: kubectl
  times: [real, virtual]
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
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: client, labels: {app: client}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/client, condition: Ready, within: 60s}
  - wait: {reaches: {pod: client, to: "web:80"}, within: 30s}
  - apply:
      inline:
      - apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: members-only}
        spec: {podSelector: {matchLabels: {app: web}}, ingress: [{from: [{podSelector: {matchLabels: {role: member}}}]}]}
  - name: the policy shuts the client out
    wait: {reaches: {pod: client, to: "web:80", blocked: true, reason: members-only}, within: 30s}
  - exec-in: {pod: client, command: [wget, -qO-, -T, "1", web], exitCode: 1, stderr: {contains: timed out}}
  - patch: {object: pod/default/client, with: {metadata: {labels: {role: member}}}}
  - name: the label lets it in
    wait: {reaches: {pod: client, to: "web:80"}, within: 30s}
  - exec-in: {pod: client, command: [wget, -qO-, web], stdout: {contains: "Welcome to nginx!"}}
  - underFaults: false
    wait: {logs: {pod: web, contains: '"GET / HTTP/1.1" 200'}, within: 10s}
