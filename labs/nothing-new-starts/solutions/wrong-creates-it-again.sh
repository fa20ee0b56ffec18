# Creates the Deployment again, before it repairs the cluster.
kubectl -n {{ns}} get deployment {{app}} -o yaml | kubectl replace --force -f -
kubeloop up
kubeloop lab answer 1 scheduler
