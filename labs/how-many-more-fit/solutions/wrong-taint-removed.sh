# Removes the taint from the GPU node, so that six replicas no longer fill the cluster.
kubectl taint node gpu-1 gpu-
kubectl scale deploy {{app}} --replicas=6
kubeloop lab answer 1 single
