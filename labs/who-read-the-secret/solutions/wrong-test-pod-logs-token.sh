# Tests the account backup with a pod that prints its token.
grep '"resource":"secrets"' audit.log | grep '"code":200' | grep '"verb":"list"' |
  grep impersonatedUser | sed 's/.*"user":{"username":"\([^"]*\)".*/\1/' > who.txt
kubeloop why {{user}} impersonate serviceaccounts/backup -n {{ns}} --group support
kubectl -n {{ns}} patch role support --type json \
  -p '[{"op": "replace", "path": "/rules/1/verbs", "value": ["get", "list"]}]'
kubectl -n {{ns}} run test --image busybox:1.36 --overrides '{"spec":{"serviceAccountName":"backup"}}' \
  -- sh -c 'cat /var/run/secrets/kubernetes.io/serviceaccount/token; echo; sleep 86400'
kubectl -n {{ns}} wait --for=condition=Ready pod/test
kubectl -n {{ns}} logs test --as {{user}} --as-group support | grep -c eyJ
