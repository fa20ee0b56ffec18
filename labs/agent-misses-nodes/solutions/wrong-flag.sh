# Also gives a kubelet a flag for the label that the DaemonSet selected.
kubectl -n {{ns}} patch daemonset {{app}} -p '
spec: {template: {spec: {nodeSelector: null, tolerations: [{key: team, operator: Exists}]}}}'
kubeloop ssh node-3 -- 'echo KUBELET_EXTRA_ARGS=--node-labels=pilot=true > /etc/default/kubelet'
