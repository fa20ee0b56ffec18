# Regular expressions that miss paths such as /api/order-items or /api/Users.
kubectl -n {{ns}} apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: edge}
spec: {gatewayClassName: nginx, listeners: [{name: http, protocol: HTTP, port: 80}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: site}
spec:
  parentRefs: [{name: edge}]
  hostnames: ["{{host}}.example.test"]
  rules:
  - {matches: [{path: {type: RegularExpression, value: "^/api(/[a-z0-9./]*)?$"}, headers: [{name: X-Channel, value: {{channel}} }]}], backendRefs: [{name: api-next, port: {{port}} }]}
  - {matches: [{path: {type: RegularExpression, value: "^/api(/[a-z0-9./]*)?$"}}], backendRefs: [{name: api, port: {{port}} }]}
  - {backendRefs: [{name: pages, port: 80}]}
EOF
