# Opens a range that only begins at the right port.
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0/podSelector, value: {matchLabels: {app: {{app}}}}}
- {op: add, path: /spec/ingress/0/ports/0/endPort, value: 6400}'
