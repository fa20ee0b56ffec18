# Lists the containers in the other order.
kubectl -n {{ns}} get deployment ledger -o json | jq '.spec.template.spec |= (
  .securityContext = {fsGroup: {{gid}}} |
  .containers[0].securityContext = {runAsUser: {{uid}}, allowPrivilegeEscalation: false} |
  .containers[1].securityContext = {allowPrivilegeEscalation: false, capabilities: {drop: ["ALL"], add: ["NET_RAW"]}} |
  .containers |= reverse)' | kubectl replace -f -
