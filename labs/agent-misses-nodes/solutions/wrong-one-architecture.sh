# Selects amd64 nodes, so that a later arm64 node gets no agent.
kubectl -n {{ns}} patch daemonset {{app}} -p '
spec: {template: {spec: {nodeSelector: {pilot: null, kubernetes.io/arch: amd64}, tolerations: [{key: team, operator: Exists}]}}}'
