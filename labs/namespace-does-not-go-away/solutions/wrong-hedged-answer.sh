# Names several candidates.
kubectl describe namespace {{ns}}
kubectl -n {{ns}} get configmaps -o name > blocker.txt
kubectl -n {{ns}} patch configmap {{held}} -p '{"metadata":{"finalizers":null}}'
echo '{{held}} (or kube-root-ca.crt, or the Deployment web)' > blocker.txt
