# Expands another variable in DB_HOST, but a second entry for that variable overrides the key.
kubectl -n {{ns}} set image deployment/web web=nginx:1.27
kubectl -n {{ns}} patch deployment api --type=json -p '
- op: replace
  path: /spec/template/spec/containers/0/env
  value:
  - {name: HOST, valueFrom: {configMapKeyRef: {name: settings, key: database-host}}}
  - {name: HOST, value: localhost}
  - {name: DB_HOST, value: "$(HOST)"}'
