# Saves the name with custom-columns, under its header NAME.
kubectl describe namespace {{ns}}
kubectl -n {{ns}} get configmaps -o custom-columns=NAME:.metadata.name > blocker.txt
# The backup tool that would remove its finalizer no longer exists.
kubectl -n {{ns}} patch configmap {{held}} -p '{"metadata":{"finalizers":null}}'
