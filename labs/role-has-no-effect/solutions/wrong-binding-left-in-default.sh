# Leaves a new binding for the account of the other namespace.
kubectl create rolebinding scaler --role scaler --serviceaccount default:scaler
kubectl -n {{ns}} delete rolebinding scaler
kubectl -n {{ns}} create rolebinding scaler --role scaler --serviceaccount {{ns}}:scaler
kubectl -n {{ns}} patch role scaler --type json -p '[
  {"op": "add", "path": "/rules/0/verbs/-", "value": "list"},
  {"op": "replace", "path": "/rules/1/apiGroups", "value": ["apps"]}]'
kubectl -n {{ns}} --as system:serviceaccount:{{ns}}:scaler scale deployment web --replicas 2
