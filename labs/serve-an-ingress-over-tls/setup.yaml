apiVersion: kubeloop.dev/v1
kind: Scenario
metadata:
  name: serve-an-ingress-over-tls
  description: An Ingress serves a site without TLS.
spec:
  cluster: {nodes: 1}
  steps:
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
  - apply:
      apiVersion: networking.k8s.io/v1
      kind: Ingress
      metadata: {name: site, namespace: {{ns}}}
      spec:
        ingressClassName: nginx
        rules:
        - host: "{{host}}.example.test"
          http:
            paths:
            - {path: /, pathType: Prefix, backend: {service: {name: pages, port: {number: 80}}}}
  - wait: {objects: pods, namespace: {{ns}}, condition: Ready, count: 2, within: 3m}
  - sleep: 5m
  - assert: {reaches: {pod: client, namespace: {{ns}}, to: "http://{{host}}.example.test/"}}
