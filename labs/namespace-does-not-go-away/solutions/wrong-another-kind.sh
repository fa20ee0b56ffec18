# Names an object of another kind.
echo secret/{{held}} > blocker.txt
kubectl -n {{ns}} patch configmap {{held}} -p '{"metadata":{"finalizers":null}}'
