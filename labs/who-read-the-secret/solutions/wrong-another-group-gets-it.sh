# Takes the permission from the group, but gives it to a new group of leads.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
kubectl -n {{ns}} create role accounts --verb=impersonate --resource=serviceaccounts
kubectl -n {{ns}} create rolebinding accounts --role=accounts --group=support-leads
