# Removes the leaked password from the Secret, and sets no new one.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
kubectl -n {{ns}} patch secret db --type json -p '[{"op": "remove", "path": "/data/password"}]'
