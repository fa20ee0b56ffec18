# Lists the characters of the paths below /api, and forgets some.
kubectl -n {{ns}} create ingress site --class=nginx --annotation=nginx.ingress.kubernetes.io/use-regex=true \
  --rule='{{host}}.example.test/api*=api:{{port}}' --rule='{{host}}.example.test/*=pages:80'
kubectl -n {{ns}} patch ingress site --type=json -p '
- {op: replace, path: /spec/rules/0/http/paths/0/pathType, value: ImplementationSpecific}
- {op: replace, path: /spec/rules/0/http/paths/0/path, value: "/api(/[a-zA-Z0-9./-]*)?$"}'
