# Lets in every pod with the right label, whatever its namespace.
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0, value: {namespaceSelector: {}, podSelector: {matchLabels: {app: {{app}}}}}}'
