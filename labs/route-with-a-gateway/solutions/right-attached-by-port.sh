# Limits the host on the listener, attaches by port, and has a spare listener without routes.
kubectl -n {{ns}} apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: edge
spec:
  gatewayClassName: nginx
  listeners:
  - {name: http, protocol: HTTP, port: 80, hostname: {{host}}.example.test}
  - {name: spare, protocol: HTTP, port: 8080}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: site
spec:
  parentRefs:
  - {name: edge, port: 80}
  rules:
  - matches:
    - path: {type: PathPrefix, value: /api}
      headers: [{name: X-Channel, value: {{channel}}}]
    backendRefs: [{name: api-next, port: {{port}}}]
  - matches:
    - path: {type: PathPrefix, value: /api}
    backendRefs: [{name: api, port: {{port}}}]
  - backendRefs: [{name: pages, port: 80}]
EOF
