# Find the node whose containerd has the handler.
kubeloop ssh node-1 -- grep -A 1 runtimes /etc/containerd/config.toml
kubeloop ssh node-2 -- grep -A 1 runtimes /etc/containerd/config.toml
kubeloop ssh node-3 -- grep -A 1 runtimes /etc/containerd/config.toml
kubectl label node {{node}} example.com/sandbox=gvisor
# The RuntimeClass sends its pods to that node.
kubectl apply -f - <<END
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: sandbox}
handler: runsc
scheduling:
  nodeSelector: {example.com/sandbox: gvisor}
END
kubectl -n {{ns}} patch deployment runner -p 'spec: {template: {spec: {runtimeClassName: sandbox}}}'
