# Removes the taint while it scales, and puts it back afterwards.
kubectl taint node gpu-1 gpu-
kubectl scale deployment {{app}} --replicas=6
kubectl rollout status deployment {{app}}
kubectl taint node gpu-1 gpu:NoSchedule
kubeloop lab answer 1 single
