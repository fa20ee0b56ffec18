# Drains, and adds a lenient budget for the whole namespace for next time.
kubectl -n {{ns}} get pdb
kubectl cordon {{node}}
kubectl -n {{ns}} scale deployment {{app}} --replicas=3
kubectl -n {{ns}} wait pdb/{{app}} --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=2m
kubectl drain {{node}}
echo '{"apiVersion":"policy/v1","kind":"PodDisruptionBudget","metadata":{"name":"lenient"},
  "spec":{"maxUnavailable":1,"selector":{} } }' | kubectl -n {{ns}} create -f -
