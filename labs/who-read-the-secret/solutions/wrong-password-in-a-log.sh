# A test pod prints the Secret to its log.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
kubectl -n {{ns}} run test --image bitnami/kubectl:1.34 --restart Never \
  --overrides '{"spec": {"serviceAccountName": "backup"}}' --command -- kubectl get secret db -o yaml
until kubectl -n {{ns}} logs test --as lars --as-group support | grep password; do sleep 1; done
