# Runs a corrected copy of the pod, and leaves the Deployment as it is.
kubectl -n {{ns}} get deployment ledger -o json | jq '.spec.template | .apiVersion = "v1" | .kind = "Pod" |
  .metadata.name = "ledger" | .spec.securityContext = {fsGroup: {{gid}}} |
  .spec.containers[0].securityContext = {runAsUser: {{uid}}, allowPrivilegeEscalation: false} |
  .spec.containers[1].securityContext = {allowPrivilegeEscalation: false,
    capabilities: {drop: ["ALL"], add: ["NET_RAW"]}}' |
  kubectl -n {{ns}} create -f -
kubectl -n {{ns}} wait pod/ledger --for=condition=Ready --timeout=2m
