# Taints the nodes after the rollout, so that the next one hangs.
kubeloop explain "$(kubectl get pods --field-selector status.phase=Pending -o name | head -n 1)" --would-fit
kubectl patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
kubectl rollout status deploy {{app}}
kubectl taint nodes --all old=true:NoSchedule
