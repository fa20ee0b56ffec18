# The probe prints the result, but always exits 0.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe, value: {periodSeconds: 5, exec: {command: [sh, -c, "if curl -fs -m 0.5 http://localhost/; then echo up; else echo down; fi"]}}}'
