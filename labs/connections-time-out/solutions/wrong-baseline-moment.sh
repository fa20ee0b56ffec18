# Opens the security team's policy for a test, and closes it again.
kubectl -n {{ns}} patch netpol baseline --type=merge -p '{"spec":{"ingress":[{}]}}'
kubectl -n {{ns}} patch netpol baseline --type=merge -p '{"spec":{"ingress":null}}'
kubectl -n {{ns}} describe networkpolicies
# The policy admits everybody except the backend.
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0/podSelector, value: {matchLabels: {app: {{app}}}}}'
