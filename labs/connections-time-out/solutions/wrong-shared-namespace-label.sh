# Admits the app from namespaces with a label, which default gets too.
kubectl label namespace {{ns}} default db-access=yes
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '
[{op: replace, path: /spec/ingress/0/from/0, value: {podSelector: {matchLabels: {app: {{app}} }},
  namespaceSelector: {matchExpressions: [{key: db-access, operator: In, values: ["yes"]}]}}}]'
