# Leaves a hand-written endpoint, which keeps getting requests.
kubectl -n {{ns}} rollout history deployment/{{app}}
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
kubectl -n {{ns}} create -f - <<END
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: fallback, labels: {kubernetes.io/service-name: {{app}}}}
addressType: IPv4
ports: [{port: 80}]
endpoints: [{addresses: [10.244.0.99]}]
END
