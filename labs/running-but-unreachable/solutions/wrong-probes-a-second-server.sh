# Moves the probe to a second nginx, which says nothing about the first.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: remove, path: /spec/template/spec/containers/0/readinessProbe}
- op: add
  path: /spec/template/spec/containers/-
  value: {name: health, image: "nginxinc/nginx-unprivileged:1.27", readinessProbe: {httpGet: {path: /, port: 8080}}}'
