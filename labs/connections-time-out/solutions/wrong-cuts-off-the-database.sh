# Also lists the type Egress without a rule, so the database can open no connection, not even for DNS.
kubectl -n {{ns}} describe networkpolicies
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0/podSelector, value: {matchLabels: {app: {{app}}}}}'
kubectl -n {{ns}} patch networkpolicy db-clients -p '{"spec":{"policyTypes":["Ingress","Egress"]}}'
