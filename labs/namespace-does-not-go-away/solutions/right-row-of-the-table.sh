# Saves the row that kubectl get prints.
kubectl describe namespace {{ns}}
kubectl -n {{ns}} get configmaps --show-kind --no-headers > blocker.txt
kubectl -n {{ns}} patch configmap {{held}} -p '{"metadata":{"finalizers":null}}'
