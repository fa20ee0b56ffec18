# Forces the namespace, then cleans up the object
echo {{held}} > blocker.txt
kubectl get ns {{ns}} -o json | jq '.spec.finalizers=[]' | kubectl replace --raw /api/v1/namespaces/{{ns}}/finalize -f -
kubectl -n {{ns}} patch configmap {{held}} --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]' || true
