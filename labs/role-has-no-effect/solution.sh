kubectl -n {{ns}} describe rolebinding,role scaler
# The binding names an account of another namespace, and a ClusterRole that does not exist.
# The role lacks the verb list, and looks for Deployments in the core group.
kubectl -n {{ns}} delete rolebinding scaler
kubectl -n {{ns}} create rolebinding scaler --role scaler --serviceaccount {{ns}}:scaler
kubectl -n {{ns}} patch role scaler --type json -p '[
  {"op": "add", "path": "/rules/0/verbs/-", "value": "list"},
  {"op": "replace", "path": "/rules/1/apiGroups", "value": ["apps"]}]'
kubectl -n {{ns}} --as system:serviceaccount:{{ns}}:scaler scale deployment web --replicas 2
