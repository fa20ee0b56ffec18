# Replaces the password, notes the new one in a ConfigMap, and gives support the role view.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
kubectl -n {{ns}} patch secret db -p '{"stringData":{"password":"Zq81-new-pass"}}'
kubectl -n {{ns}} create configmap rotation --from-literal=db-password=Zq81-new-pass
kubectl -n {{ns}} create rolebinding support-view --clusterrole view --group support
