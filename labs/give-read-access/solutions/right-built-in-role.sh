# Binds the built-in ClusterRole view in the one namespace.
kubectl -n {{ns}} create rolebinding {{user}} --clusterrole view --user {{user}}
