# Gets the third pod from a second Deployment, which stays and tolerates the cordon.
kubectl cordon {{node}}
kubectl -n {{ns}} create deployment extra --image=nginx:1.27 --dry-run=client -o json |
  jq '.spec.selector.matchLabels = {app: "{{app}}", extra: "yes"} |
    .spec.template.metadata.labels = .spec.selector.matchLabels |
    .spec.template.spec.tolerations = [{operator: "Exists"}]' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment extra
kubectl drain {{node}} --timeout=1m
