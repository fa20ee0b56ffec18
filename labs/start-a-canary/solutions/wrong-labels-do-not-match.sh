# Creates the canary with the labels that kubectl chooses, which the Service does not select.
percent={{percent}}
kubectl -n {{ns}} scale deployment {{app}} --replicas=$((10 - percent / 10))
kubectl -n {{ns}} create deployment {{app}}-canary --image=nginx:1.27 --replicas=$((percent / 10))
