helm list -A --pending
helm uninstall {{other}} -n tools
helm history {{app}} -n {{ns}}
kubectl -n {{ns}} get replicasets -o wide
helm get values {{app}} -n {{ns}} --revision 2
helm rollback {{app}} 2 -n {{ns}}
