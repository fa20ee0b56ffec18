# Turns NotIn into In, which lets in the other pods of the backend too.
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0/podSelector/matchExpressions/0/operator, value: In}'
