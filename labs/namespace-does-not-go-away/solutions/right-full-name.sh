# Names the object with its kind and its namespace.
echo 'ConfigMap {{ns}}/{{held}}' > blocker.txt
kubectl -n {{ns}} patch configmap {{held}} -p '{"metadata":{"finalizers":null}}'
