# Also leaves a static pod of the agent on the tainted node.
kubectl -n {{ns}} patch daemonset {{app}} -p '
spec: {template: {spec: {nodeSelector: null, tolerations: [{key: team, operator: Exists}]}}}'
kubectl -n {{ns}} run agent --image=nginx:1.26 --dry-run=client -o yaml |
  kubeloop ssh node-3 -- 'cat > /etc/kubernetes/manifests/agent.yaml'
