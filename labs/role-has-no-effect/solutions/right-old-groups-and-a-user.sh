# Lists several API groups and pods/resize, and binds the account as a user.
kubectl -n {{ns}} patch role scaler -p '
rules:
- apiGroups: ["", apps, extensions, autoscaling]
  resources: [pods, pods/resize, deployments, deployments/scale]
  verbs: [get, list, patch]'
kubectl -n {{ns}} create rolebinding second --role scaler --user system:serviceaccount:{{ns}}:scaler
