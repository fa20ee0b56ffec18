# Has two peers where one was meant, and so lets in every pod of every other namespace.
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- op: replace
  path: /spec/ingress/0/from
  value:
  - podSelector: {matchLabels: {app: {{app}}}}
  - namespaceSelector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: NotIn, values: [{{ns}}]}]}'
