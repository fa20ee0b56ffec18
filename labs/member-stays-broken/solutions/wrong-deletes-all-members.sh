# Deletes all pods, and with them the majority.
kubectl -n {{ns}} delete pods -l app={{app}} --wait=false
kubeloop lab answer 1 'until all of them are ready'
