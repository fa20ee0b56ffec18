# A first route names no Gateway, and stays. The one that works serves pages only for GET.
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
    - path: {type: PathPrefix, value: /api}
      headers: [{name: X-Channel, value: {{channel}}}]
    backendRefs: [{name: api-next, port: {{port}}}]
  - matches:
    - path: {type: PathPrefix, value: /api}
    backendRefs: [{name: api, port: {{port}}}]
  - backendRefs: [{name: pages, port: 80}]
EOF
kubectl -n {{ns}} get httproute site -o json | jq '.metadata = {name: "first"} | del(.spec.parentRefs)' |
  kubectl -n {{ns}} create -f -
kubectl -n {{ns}} patch httproute site --type=json -p '[{op: add, path: /spec/rules/2/matches, value: [{method: GET}]}]'
