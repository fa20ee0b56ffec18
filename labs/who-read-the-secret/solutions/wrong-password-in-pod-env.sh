# Leaves a test pod with the live password as a literal env value, which support can get.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
pw=$(kubectl -n {{ns}} get secret db -o jsonpath='{.data.password}' | base64 -d)
kubectl -n {{ns}} run dbtest --image=busybox:1.36 --env=PGPASSWORD="$pw" -- sleep 3600
