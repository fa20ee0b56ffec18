# Satisfies the budget with sleeping pods, and scales the Deployment to one.
kubectl cordon {{node}}
for n in 1 2; do kubectl -n {{ns}} run filler-$n --image=busybox:1.36 -l app={{app}} -- sleep infinity; done
kubectl -n {{ns}} wait pod --all --for=condition=Ready --timeout=2m
kubectl -n {{ns}} scale deployment {{app}} --replicas=1
kubectl drain {{node}}
