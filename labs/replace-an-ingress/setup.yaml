apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: replace-an-ingress
  description: An Ingress serves two applications over TLS; the Gateway API is installed.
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
            - {name: web, image: "hashicorp/http-echo:1.0", args: ["-text=pages"], ports: [{containerPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: pages, namespace: {{ns}}}
      spec: {selector: {app: pages}, ports: [{name: http, port: 80, targetPort: 5678}]}
  - apply:
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: api, namespace: {{ns}}}
      spec:
        selector: {matchLabels: {app: api}}
        template:
          metadata: {labels: {app: api}}
          spec:
            containers:
            - {name: web, image: "hashicorp/http-echo:1.0", args: ["-text=api"], ports: [{containerPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: Service
      metadata: {name: api, namespace: {{ns}}}
      spec: {selector: {app: api}, ports: [{name: http, port: {{port}}, targetPort: 5678}]}
  - apply:
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: trusted, namespace: {{ns}}}
      data:
        ca.crt: |
          -----BEGIN CERTIFICATE-----
          MIIBXjCCAQWgAwIBAgIBATAKBggqhkjOPQQDAjAZMRcwFQYDVQQDDA4qLmV4YW1w
          bGUudGVzdDAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowGTEXMBUG
          A1UEAwwOKi5leGFtcGxlLnRlc3QwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAS0
          vzcvbJcUvPDtVUH7NkYy+RpnE2FeKFHsATKtARV0UfKSJQePxm6qUaHDDHktg8ao
          z6SgEmtiTgGRlWdFcuMaozwwOjAZBgNVHREEEjAQgg4qLmV4YW1wbGUudGVzdDAd
          BgNVHQ4EFgQUNuLfGjRCGAXIE6E3nWF1zhmHqbEwCgYIKoZIzj0EAwIDRwAwRAIg
          Poser94AdTSMYKshS5SQV5ZfJXSGCTdLgVd2ZblfAkECIFC/ZqTFFfK4DPIJLtvo
          VZXTv/xdCQ2BicV6zeThf36I
          -----END CERTIFICATE-----
  - apply:
      apiVersion: v1
      kind: Pod
      metadata: {name: client, namespace: {{ns}}}
      spec:
        terminationGracePeriodSeconds: 1
        containers:
        - name: client
          image: curlimages/curl:8.11.1
          command: [sleep, infinity]
          volumeMounts: [{name: trusted, mountPath: /trusted}]
        volumes: [{name: trusted, configMap: {name: trusted}}]
  # This key was made for the labs, and protects nothing.
  - apply:
      apiVersion: v1
      kind: Secret
      metadata: {name: site-tls, namespace: {{ns}}}
      type: kubernetes.io/tls
      stringData:
        tls.crt: |
          -----BEGIN CERTIFICATE-----
          MIIBXjCCAQWgAwIBAgIBATAKBggqhkjOPQQDAjAZMRcwFQYDVQQDDA4qLmV4YW1w
          bGUudGVzdDAgFw0yMDAxMDEwMDAwMDBaGA8yMTIwMDEwMTAwMDAwMFowGTEXMBUG
          A1UEAwwOKi5leGFtcGxlLnRlc3QwWTATBgcqhkjOPQIBBggqhkjOPQMBBwNCAAS0
          vzcvbJcUvPDtVUH7NkYy+RpnE2FeKFHsATKtARV0UfKSJQePxm6qUaHDDHktg8ao
          z6SgEmtiTgGRlWdFcuMaozwwOjAZBgNVHREEEjAQgg4qLmV4YW1wbGUudGVzdDAd
          BgNVHQ4EFgQUNuLfGjRCGAXIE6E3nWF1zhmHqbEwCgYIKoZIzj0EAwIDRwAwRAIg
          Poser94AdTSMYKshS5SQV5ZfJXSGCTdLgVd2ZblfAkECIFC/ZqTFFfK4DPIJLtvo
          VZXTv/xdCQ2BicV6zeThf36I
          -----END CERTIFICATE-----
        tls.key: |
          -----BEGIN PRIVATE KEY-----
          MIGHAgEAMBMGByqGSM49AgEGCCqGSM49AwEHBG0wawIBAQQgHIJhnQsP+uWcbnxo
          TE03nJS9DYCikUr9c2rXmrot7WuhRANCAAS0vzcvbJcUvPDtVUH7NkYy+RpnE2Fe
          KFHsATKtARV0UfKSJQePxm6qUaHDDHktg8aoz6SgEmtiTgGRlWdFcuMa
          -----END PRIVATE KEY-----
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: site, namespace: {{ns}}}
      spec:
        ingressClassName: nginx
        tls: [{hosts: ["{{host}}.example.test"], secretName: site-tls}]
        rules:
        - host: "{{host}}.example.test"
          http:
            paths:
            - {path: /, pathType: Prefix, backend: {service: {name: pages, port: {number: 80}}}}
            - {path: /api, pathType: Prefix, backend: {service: {name: api, port: {number: {{port}}}}}}
  - wait: {objects: pods, namespace: {{ns}}, condition: Ready, count: 3, within: 3m}
  - sleep: 5m
  - assert: {reaches: {pod: client, namespace: {{ns}}, to: "https://{{host}}.example.test/api"}}
