# Gives the full name of the image, and makes DB_HOST from the variables of the whole ConfigMap.
kubectl -n {{ns}} set image deployment/web '*=docker.io/library/nginx:1.27'
kubectl -n {{ns}} patch deployment api --type=json -p '
- {op: add, path: /spec/template/spec/containers/0/envFrom, value: [{configMapRef: {name: settings}}]}
- {op: replace, path: /spec/template/spec/containers/0/env/0, value: {name: DB_HOST, value: "$(database-host)"}}'
kubectl -n {{ns}} rollout status deployment api
test "$(kubectl -n {{ns}} exec deployment/api -- printenv DB_HOST)" = {{database}}
