kubectl -n {{ns}} describe networkpolicies
# The policy admits the frontend instead of {{app}}.
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0/podSelector/matchLabels, value: {app: {{app}}}}'
