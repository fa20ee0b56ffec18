# Selects a label that it gives to the pods by hand. Their replacements will not have it.
kubectl create namespace {{ns}}
kubectl -n {{ns}} create deployment {{app}} --image=nginx:1.27 --replicas={{replicas}}
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}} --target-port=80
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
kubectl -n {{ns}} label pods --all public=yes
kubectl -n {{ns}} set selector service {{app}} app={{app}},public=yes
