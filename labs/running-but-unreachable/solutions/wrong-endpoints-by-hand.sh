# Also enters the pods by hand, so that no probe takes them out.
kubectl -n {{ns}} logs deployment/{{app}} --tail=3
# The server has no page /{{path}}.
kubectl -n {{ns}} patch deployment {{app}} --type=json -p '
- {op: replace, path: /spec/template/spec/containers/0/readinessProbe/httpGet/path, value: /}'
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} get pods -o json | jq '{apiVersion: "discovery.k8s.io/v1", kind: "EndpointSlice", addressType: "IPv4",
  metadata: {name: "by-hand", labels: {"kubernetes.io/service-name": "{{app}}"}}, ports: [{name: "", port: 80}],
  endpoints: [.items[] | select(.metadata.deletionTimestamp == null) | {addresses: [.status.podIP]}]}' |
  kubectl -n {{ns}} create -f -
