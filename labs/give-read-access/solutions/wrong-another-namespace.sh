# Forgets the namespace at first, and leaves that binding behind.
kubectl create rolebinding {{user}} --clusterrole view --user {{user}}
kubectl -n {{ns}} create rolebinding {{user}} --clusterrole view --user {{user}}
