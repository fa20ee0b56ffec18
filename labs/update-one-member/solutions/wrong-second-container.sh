# Adds a container with the new image, while the server keeps the old one.
kubectl -n {{ns}} patch statefulset {{app}} --type=json -p '
- {op: replace, path: /spec/updateStrategy/rollingUpdate/partition, value: 2}
- op: add
  path: /spec/template/spec/containers/-
  value: {name: new, image: "nginx:1.27", command: [sleep, infinity]}'
