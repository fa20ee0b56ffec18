# Fixes the policy, and tries it on a second Redis with the label of db.
kubectl -n {{ns}} describe networkpolicies
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0/podSelector, value: {matchLabels: {app: {{app}}}}}'
kubectl -n {{ns}} run test-redis --image=redis:7.4 --port=6379 -l app=db
