# Scales to zero and back, which frees the disk once.
kubectl -n {{ns}} scale deployment {{app}} --replicas=0
kubectl -n {{ns}} scale deployment {{app}} --replicas=1
