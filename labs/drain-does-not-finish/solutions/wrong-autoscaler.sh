# Leaves the removal of the extra pod to an autoscaler, which may go down to one pod.
kubectl -n {{ns}} get pdb
kubectl cordon {{node}}
kubectl -n {{ns}} scale deployment {{app}} --replicas=3
kubectl -n {{ns}} wait pdb/{{app}} --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=2m
kubectl drain {{node}}
kubectl -n {{ns}} autoscale deployment {{app}} --min=1 --max=3
