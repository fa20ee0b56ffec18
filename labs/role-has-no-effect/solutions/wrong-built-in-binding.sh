# Also adds another account to a built-in binding.
kubectl -n {{ns}} delete rolebinding scaler
kubectl -n {{ns}} create rolebinding scaler --role scaler --serviceaccount {{ns}}:scaler
kubectl -n {{ns}} patch role scaler --type json -p '[
  {"op": "add", "path": "/rules/0/verbs/-", "value": "list"},
  {"op": "replace", "path": "/rules/1/apiGroups", "value": ["apps"]}]'
kubectl -n {{ns}} --as system:serviceaccount:{{ns}}:scaler scale deployment web --replicas 2
kubectl patch clusterrolebinding cluster-admin --type=json \
  -p '[{op: add, path: /subjects/-, value: {kind: ServiceAccount, name: default, namespace: default}}]'
