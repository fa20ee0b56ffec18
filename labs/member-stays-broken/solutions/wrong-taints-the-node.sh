# Blames the node of the broken member, and leaves a taint on it.
kubectl taint node "$(kubectl -n {{ns}} get pod {{app}}-2 -o jsonpath='{.spec.nodeName}')" suspect=yes:NoSchedule
kubectl -n {{ns}} delete pod {{app}}-2
kubeloop lab answer 1 'updates no member'
