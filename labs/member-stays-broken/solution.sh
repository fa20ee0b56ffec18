kubectl -n {{ns}} get pods -L controller-revision-hash
# The controller waits for the broken pod to become ready, even after a rollback. Delete it.
kubectl -n {{ns}} delete pod {{app}}-2
kubeloop lab answer 1 'updates no member'
