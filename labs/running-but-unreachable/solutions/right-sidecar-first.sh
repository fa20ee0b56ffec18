# Also adds a second container, which has no curl and is listed first.
kubectl -n {{ns}} logs deployment/{{app}} --tail=3
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/path, value: /}'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: tools, image: "busybox:1.36", command: [sleep, infinity]}]}}}'
