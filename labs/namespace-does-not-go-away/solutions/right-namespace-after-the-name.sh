# Names the namespace after the object.
echo 'ConfigMap {{held}} in namespace {{ns}}' > blocker.txt
kubectl -n {{ns}} patch configmap {{held}} -p '{"metadata":{"finalizers":null}}'
