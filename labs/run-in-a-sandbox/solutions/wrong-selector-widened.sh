# Starts the pods on the right node, and then lets the class select every node.
kubectl label node {{node}} example.com/sandbox=gvisor
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandbox}
handler: {{handler}}
scheduling:
  nodeSelector: {example.com/sandbox: gvisor}
END
kubectl -n {{ns}} patch deployment runner -p 'spec: {template: {spec: {runtimeClassName: sandbox}}}'
kubectl -n {{ns}} rollout status deployment runner --timeout=2m
kubectl patch runtimeclass sandbox --type=json -p '
- {op: replace, path: /scheduling/nodeSelector, value: {kubernetes.io/os: linux}}'
