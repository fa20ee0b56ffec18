# Does the work of the scheduler for the pods that wait. The next pod will wait again.
for pod in $(kubectl -n {{ns}} get pods --field-selector status.phase=Pending -o jsonpath='{.items[*].metadata.name}'); do
  printf '%s\n' --- "{apiVersion: v1, kind: Binding, metadata: {name: $pod}, target: {kind: Node, name: node-1}}" | kubectl -n {{ns}} create -f -
done
kubeloop lab answer 1 scheduler
