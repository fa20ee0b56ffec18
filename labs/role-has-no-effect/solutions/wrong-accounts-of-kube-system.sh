# Also binds the group of all service accounts of another namespace.
kubectl -n {{ns}} delete rolebinding scaler
kubectl -n {{ns}} create rolebinding scaler --role scaler --serviceaccount {{ns}}:scaler \
  --group system:serviceaccounts:kube-system
kubectl -n {{ns}} patch role scaler --type json -p '[
  {"op": "add", "path": "/rules/0/verbs/-", "value": "list"},
  {"op": "replace", "path": "/rules/1/apiGroups", "value": ["apps"]}]'
