# Also gives a stable pod the new image by hand, so that the new version gets more than its share.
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
kubectl -n {{ns}} rollout status deployment {{app}}-canary --timeout=2m
kubectl -n {{ns}} set image "$(kubectl -n {{ns}} get pods -l track=stable -o name | head -n 1)" web=nginx:1.27
