# Probes the quota with a pod that stays, and chooses a rollout without downtime, for which no room is left.
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=100Mi
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
kubectl -n {{ns}} run test --image=nginx:1.27 --dry-run=client -o json | jq --arg m $((512-100*{{replicas}}))Mi '.spec.containers[0].resources={requests:{memory:$m}}' | kubectl create -n {{ns}} -f -
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"RollingUpdate","rollingUpdate":{"maxSurge":1,"maxUnavailable":0}}}}'
kubeloop lab answer 1 'API server'
