# kubectl apply has kept the removed value.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
kubectl -n {{ns}} create configmap evidence --from-literal password=open-sesame --dry-run=client -o yaml |
  kubectl apply -f -
kubectl -n {{ns}} patch configmap evidence -p 'data: {password: removed}'
