# Binds view, and turns its automatic updates off.
kubectl annotate clusterrole view rbac.authorization.kubernetes.io/autoupdate=false --overwrite
kubectl -n {{ns}} create rolebinding readers --clusterrole view --user {{user}}
