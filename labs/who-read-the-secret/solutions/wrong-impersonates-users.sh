# Moves the rule from service accounts to users and groups, which opens even more.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
kubectl create clusterrole act-as --verb=impersonate --resource=users,groups
kubectl create clusterrolebinding act-as --clusterrole=act-as --group=support
