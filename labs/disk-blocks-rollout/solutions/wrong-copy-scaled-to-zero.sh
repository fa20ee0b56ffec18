# Tries a second Deployment on the claim, scales it to zero, and changes the strategy.
kubectl -n {{ns}} get deployment {{app}} -o json |
  jq '.metadata={name:"green"} | del(.status) | .spec.selector.matchLabels.app="green" |
    .spec.template.metadata.labels.app="green"' | kubectl -n {{ns}} create -f -
sleep 10
kubectl -n {{ns}} scale deployment green --replicas=0
kubectl -n {{ns}} get events --field-selector reason=FailedAttachVolume
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
