# The name comes from jq without -r.
kubectl -n {{ns}} get cm -o json | jq '.items[] | select(.metadata.finalizers) | .metadata.name' > blocker.txt
kubectl -n {{ns}} patch configmap {{held}} --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
