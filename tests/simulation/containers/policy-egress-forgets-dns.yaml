apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: policy-egress-forgets-dns
  description: An egress policy that forgets DNS breaks names, but not addresses.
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
  - apply:
      inline:
      - apiVersion: v1
        kind: Pod
        metadata: {name: client, labels: {app: client}}
        spec: {containers: [{name: main, image: "busybox:1.36", command: [sleep, "3600"]}]}
  - wait: {object: pod/default/client, condition: Ready, within: 60s}
  - apply:
      inline:
      - apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: to-web}
        spec:
          podSelector: {matchLabels: {app: client}}
          policyTypes: [Egress]
          egress: [{to: [{podSelector: {matchLabels: {app: web}}}]}]
  - wait: {reaches: {pod: client, to: "web:80", blocked: true}, within: 30s}
  - exec-in: {pod: client, command: [wget, -qO-, web], within: 2m, exitCode: 1, stderr: {contains: bad address}}
  - exec-in: {pod: client, command: [sh, -c, "wget -qO- $WEB_SERVICE_HOST"], stdout: {contains: nginx}}
  - apply:
      inline:
      - apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: to-dns}
        spec: {podSelector: {matchLabels: {app: client}}, policyTypes: [Egress], egress: [{ports: [{port: 53, protocol: UDP}]}]}
  - wait: {reaches: {pod: client, to: "web:80"}, within: 30s}
  - exec-in: {pod: client, command: [wget, -qO-, web], stdout: {contains: nginx}}
