# Ties the routes to ports, and lets the listener take a wildcard.
kubectl -n {{ns}} apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: edge
spec:
  gatewayClassName: nginx
  listeners:
  - name: https
    protocol: HTTPS
    port: 443
    hostname: "*.example.test"
    tls:
      certificateRefs: [{name: site-tls}]
  - {name: http, protocol: HTTP, port: 80}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: site
spec:
  parentRefs:
  - {name: edge, port: 443}
  hostnames: ["{{host}}.example.test"]
  rules:
  - backendRefs: [{name: pages, port: 80}]
  - matches:
    - path: {type: PathPrefix, value: /api}
    backendRefs: [{name: api, port: {{port}}}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: redirect
spec:
  parentRefs:
  - {name: edge, port: 80}
  hostnames: ["{{host}}.example.test"]
  rules:
  - filters:
    - type: RequestRedirect
      requestRedirect: {scheme: https}
EOF
kubectl -n {{ns}} wait gateway edge --for=condition=Programmed --timeout=2m
kubectl -n {{ns}} delete ingress site
