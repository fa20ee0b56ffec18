# The new pods have no node and no events, and the scheduler no longer renews its lease.
kubectl -n {{ns}} get pods -o wide
kubectl -n kube-system get leases -o custom-columns=NAME:.metadata.name,RENEWED:.spec.renewTime
kubeloop up
kubeloop lab answer 1 scheduler
