# Matches the API with an expression for up to three segments.
kubectl -n {{ns}} apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: edge
spec:
  gatewayClassName: nginx
  listeners:
  - {name: http, protocol: HTTP, port: 80}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: site
spec:
  parentRefs:
  - name: edge
  hostnames: ["{{host}}.example.test"]
  rules:
  - matches:
    - path: {type: RegularExpression, value: '/api(/[^/]*){0,3}$'}
      headers: [{name: X-Channel, value: {{channel}}}]
    backendRefs: [{name: api-next, port: {{port}}}]
  - matches:
    - path: {type: RegularExpression, value: '/api(/[^/]*){0,3}$'}
    backendRefs: [{name: api, port: {{port}}}]
  - backendRefs: [{name: pages, port: 80}]
EOF
