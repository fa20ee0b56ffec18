# Fills the quota, and then chooses a rolling update that must add a pod first.
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=$((512 / {{replicas}}))Mi
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}}'
kubeloop lab answer 1 'API server'
