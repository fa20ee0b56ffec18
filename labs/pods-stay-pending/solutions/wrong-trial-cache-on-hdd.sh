# Leaves a trial copy of cache on the HDD node.
kubectl -n {{ns}} get deployment cache -o json |
  jq '{apiVersion, kind, metadata: {name: "cache-test"}, spec} | .spec.template.spec.nodeSelector = {disk: "hdd"}' |
  kubectl -n {{ns}} create -f -
kubectl -n {{ns}} get events --field-selector reason=FailedScheduling
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{cpu}}m
kubectl -n {{ns}} patch deployment cache \
  -p '{"spec":{"template":{"spec":{"nodeSelector":{"disktype":null,"disk":"ssd"}}}}}'
