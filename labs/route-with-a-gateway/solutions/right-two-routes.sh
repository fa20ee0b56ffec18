# Puts the host on the listener, and the most general rule first, in a route of its own.
kubectl -n {{ns}} apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata:
  name: edge
spec:
  gatewayClassName: nginx
  listeners:
  - {name: web, protocol: HTTP, port: 80, hostname: "{{host}}.example.test"}
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: pages
spec:
  parentRefs:
  - name: edge
  rules:
  - backendRefs: [{name: pages, port: 80}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: api
spec:
  parentRefs:
  - {name: edge, sectionName: web}
  rules:
  - matches:
    - path: {type: PathPrefix, value: /api}
    backendRefs: [{name: api, port: {{port}}}]
  - matches:
    - path: {type: PathPrefix, value: /api}
      headers: [{name: X-Channel, value: {{channel}}}]
    backendRefs: [{name: api-next, port: {{port}}}]
EOF
