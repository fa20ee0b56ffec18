# Does the scheduler's work for these pods, and leaves it broken.
until [ "$(kubectl -n {{ns}} get pods -o name | wc -l)" = {{replicas}} ]; do sleep 1; done
for pod in $(kubectl -n {{ns}} get pods --field-selector spec.nodeName= -o jsonpath='{.items[*].metadata.name}'); do
  printf '%s\n' --- "{apiVersion: v1, kind: Binding, metadata: {name: $pod}, target: {kind: Node, name: node-1}}" |
    kubectl -n {{ns}} create -f -
done
