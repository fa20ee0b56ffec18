kubectl describe namespace {{ns}}
kubectl -n {{ns}} get configmaps -o name > blocker.txt
# The backup tool that would remove its finalizer no longer exists.
kubectl -n {{ns}} patch configmap {{held}} -p '{"metadata":{"finalizers":null}}'
