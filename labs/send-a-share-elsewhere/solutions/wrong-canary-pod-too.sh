# First starts the next version as a pod behind pages, then splits the route.
kubectl -n {{ns}} run canary --image=hashicorp/http-echo:1.0 --port=5678 -l app=pages -- -text=next
kubectl -n {{other}} apply -f - <<'EOF'
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata:
  name: canary
spec:
  from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: {{ns}}}]
  to: [{group: "", kind: Service, name: pages-next}]
EOF
kubectl -n {{ns}} apply -f - <<EOF
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: site
spec:
  parentRefs:
  - name: edge
  hostnames: ["{{host}}.example.test"]
  rules:
  - backendRefs:
    - {name: pages, port: 80, weight: $((100 - {{percent}}))}
    - {name: pages-next, namespace: {{other}}, port: 80, weight: {{percent}}}
EOF
