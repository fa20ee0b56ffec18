apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: ingress-class
  description: An Ingress has an address, and is served, only while its class exists.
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
      - apiVersion: networking.k8s.io/v1
        kind: Ingress
        metadata: {name: web}
        spec: {ingressClassName: edge, defaultBackend: {service: {name: web, port: {number: 80}}}}
  - wait: {reachable: {service: web}, within: 60s}
  - wait: {object: ingressclass/nginx, shows: {CONTROLLER: k8s.io/ingress-nginx}, within: 30s}
  - assert: {object: ingress/web, shows: {ADDRESS: ""}}
  - assert: {reaches: {pod: web, to: "http://172.18.255.200", blocked: true, reason: IngressClass edge does not exist}}
  - apply:
      inline:
      - {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: edge}, spec: {controller: example.com/edge}}
  - wait: {object: ingress/web, shows: {ADDRESS: 172.18.255.200}, within: 30s}
  - wait: {reaches: {pod: web, to: "http://172.18.255.200"}, within: 30s}
  - delete: {object: ingressclass/edge}
  - wait: {object: ingress/web, shows: {ADDRESS: ""}, within: 30s}
  - wait: {reaches: {pod: web, to: "http://172.18.255.200", blocked: true, reason: IngressClass edge does not exist}, within: 30s}
