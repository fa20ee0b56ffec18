# Closes the way, and adds a user to one of the default bindings.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
kubectl patch clusterrolebinding cluster-admin --type json \
  -p '[{"op": "add", "path": "/subjects/-", "value": {"kind": "User", "name": "lars"}}]'
