# Tries a copy in another namespace and deletes it without its ReplicaSet.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl rollout status deployment/{{app}}
kubectl create namespace trial
kubectl get deployment {{app}} -o json | jq '{apiVersion, kind, metadata: {name: .metadata.name}, spec}' |
  kubectl -n trial create -f -
sleep 10
kubectl -n trial delete deployment {{app}} --cascade=orphan
