# Leaves a hand-started agent whose command is spelled out.
kubectl -n {{ns}} run {{app}}-node-2 --image=nginx:1.26 --overrides='{"spec":{"nodeName":"node-2"}}' \
  -- nginx -g 'daemon off;'
kubectl -n {{ns}} patch daemonset {{app}} -p '
spec: {template: {spec: {nodeSelector: null, tolerations: [{key: team, operator: Exists}]}}}'
