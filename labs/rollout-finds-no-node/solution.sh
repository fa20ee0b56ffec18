kubeloop explain $(kubectl get pods --field-selector status.phase=Pending -o name) --would-fit
kubectl patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
