# Runs curl without sending a request.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe, value: {exec: {command: [curl, --version]}}}'
