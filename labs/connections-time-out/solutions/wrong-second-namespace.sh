# Also lets in the pods with that label of one other namespace.
kubectl -n {{ns}} describe networkpolicies
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- {op: replace, path: /spec/ingress/0/from/0/podSelector, value: {matchLabels: {app: {{app}}}}}'
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
- op: add
  path: /spec/ingress/0/from/-
  value:
    podSelector: {matchLabels: {app: {{app}}}}
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: default}}'
