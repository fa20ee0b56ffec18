apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: send-a-share-elsewhere
  description: A Gateway serves a site, whose next version runs in another namespace.
spec:
  cluster: {nodes: 1}
  steps:
  - apply: {file: files/gateway-api.yaml}
  - wait: {objects: customresourcedefinitions, condition: Established, count: 4, within: 60s}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: GatewayClass
      metadata: {name: nginx}
      spec: {controllerName: gateway.nginx.org/nginx-gateway-controller}
  - wait: {object: gatewayclass/nginx, condition: Accepted, within: 60s}
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{ns}}}}
  - wait: {object: serviceaccount/{{ns}}/default, within: 60s}
  - apply: {apiVersion: v1, kind: Namespace, metadata: {name: {{other}}}}
  - wait: {object: serviceaccount/{{other}}/default, within: 60s}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: pages, namespace: {{ns}}}
      spec:
        selector: {matchLabels: {app: pages}}
        template:
          metadata: {labels: {app: pages}}
          spec:
            containers:
            - {name: web, image: "hashicorp/http-echo:1.0", args: ["-text=current"], ports: [{containerPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: pages, namespace: {{ns}}}
      spec: {selector: {app: pages}, ports: [{name: http, port: 80, targetPort: 5678}]}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: pages-next, namespace: {{other}}}
      spec:
        selector: {matchLabels: {app: pages-next}}
        template:
          metadata: {labels: {app: pages-next}}
          spec:
            containers:
            - {name: web, image: "hashicorp/http-echo:1.0", args: ["-text=next"], ports: [{containerPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: pages-next, namespace: {{other}}}
      spec: {selector: {app: pages-next}, ports: [{name: http, port: 80, targetPort: 5678}]}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: admin, namespace: {{other}}}
      spec:
        selector: {matchLabels: {app: admin}}
        template:
          metadata: {labels: {app: admin}}
          spec:
            containers:
            - {name: web, image: "hashicorp/http-echo:1.0", args: ["-text=admin"], ports: [{containerPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: admin, namespace: {{other}}}
      spec: {selector: {app: admin}, ports: [{name: http, port: 80, targetPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: client, namespace: {{ns}}}
      spec:
        terminationGracePeriodSeconds: 1
        containers: [{name: client, image: "curlimages/curl:8.11.1", command: [sleep, infinity]}]
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata:
        namespace: {{ns}}
        name: edge
      spec:
        gatewayClassName: nginx
        listeners:
        - {name: http, protocol: HTTP, port: 80}
  - apply:
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata:
        namespace: {{ns}}
        name: site
      spec:
        parentRefs:
        - name: edge
        hostnames: ["{{host}}.example.test"]
        rules:
        - backendRefs: [{name: pages, port: 80}]
  - wait: {objects: pods, namespace: {{ns}}, condition: Ready, count: 2, within: 3m}
  - sleep: 5m
  - assert: {reaches: {pod: client, namespace: {{ns}}, to: "http://{{host}}.example.test/"}}
