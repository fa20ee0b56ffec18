# Also adds a policy that keeps the clients of other namespaces from the canary.
kubectl -n {{ns}} get service {{app}} -o wide
percent={{percent}}
kubectl -n {{ns}} scale deployment {{app}} --replicas=$((10 - percent / 10))
kubectl -n {{ns}} apply -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}-canary}
spec:
  replicas: $((percent / 10))
  selector: {matchLabels: {app: {{app}}, tier: web, track: canary}}
  template:
    metadata: {labels: {app: {{app}}, tier: web, track: canary}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
END
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: canary}
spec: {podSelector: {matchLabels: {track: canary}}, ingress: [{from: [{podSelector: {}}]}]}
END
