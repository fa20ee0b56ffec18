# Also blocks all connections to the other application of the namespace.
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
kubectl -n {{other}} apply -f - <<EOF
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: nothing-more}
spec:
  podSelector:
    matchLabels: {app: admin}
EOF
