# Uses a percentage, and labels the Deployment, which leaves the pod template alone.
kubectl patch deployment {{app}} -p '
metadata: {labels: {rollout: one-by-one}}
spec: {strategy: {rollingUpdate: {maxUnavailable: 50%}}}'
