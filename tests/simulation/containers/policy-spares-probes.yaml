apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: policy-spares-probes
  description: A policy that denies everything stops a monitor, but not the probes of the kubelet.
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
        spec: {containers: [{name: nginx, image: "nginx:1.27", readinessProbe: {httpGet: {port: 80}, periodSeconds: 3}}]}
      - {apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web}, ports: [{port: 80}]}}
      - apiVersion: v1
        kind: Pod
        metadata: {name: monitor}
        spec:
          containers:
          - name: main
            image: "curlimages/curl:8.10.1"
            command: [sh, -c]
            args: ['while true; do curl -s -m 2 -o /dev/null web; echo "curl $?"; sleep 3; done']
  - wait: {logs: {pod: monitor, equals: curl 0, tail: 1}, within: 60s}
  - apply:
      inline:
      - apiVersion: networking.k8s.io/v1
        kind: NetworkPolicy
        metadata: {name: deny}
        spec: {podSelector: {}, policyTypes: [Ingress]}
  - wait: {logs: {pod: monitor, equals: curl 28, tail: 1}, within: 20s}
  - sleep: 20s
  - wait: {object: pod/default/web, condition: Ready, within: 1s}
