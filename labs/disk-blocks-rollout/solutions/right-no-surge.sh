# Keeps the rolling update, but lets it remove the old pod first.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {progressDeadlineSeconds: 900, strategy: {rollingUpdate: {maxSurge: 0, maxUnavailable: 1}}}'
