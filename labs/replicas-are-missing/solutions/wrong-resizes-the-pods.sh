# Shrinks each pod in place to make room for the next, and leaves the template as it is.
kubectl -n {{ns}} scale deployment {{app}} --replicas=2
for pod in $(kubectl -n {{ns}} get pods -o name); do
  kubectl -n {{ns}} patch "$pod" --subresource=resize -p '
spec: {containers: [{name: web, resources: {requests: {memory: 100Mi}}}]}'
done
kubectl -n {{ns}} scale deployment {{app}} --replicas={{replicas}}
kubeloop lab answer 1 'API server'
