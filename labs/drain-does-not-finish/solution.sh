kubectl -n {{ns}} get pdb
# Cordon first, so that the extra pod starts on the other node.
kubectl cordon {{node}}
kubectl -n {{ns}} scale deployment {{app}} --replicas=3
kubectl -n {{ns}} wait pdb/{{app}} --for=jsonpath='{.status.disruptionsAllowed}'=1 --timeout=2m
kubectl drain {{node}}
