# Starts the canary with the old image. The quota leaves no room for the rollout of the new one.
kubectl -n {{ns}} get service {{app}} -o wide
percent={{percent}}
kubectl -n {{ns}} scale deployment {{app}} --replicas=$((10 - percent / 10))
kubectl -n {{ns}} apply -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}-canary}
spec:
  strategy: {rollingUpdate: {maxUnavailable: 0}}
  replicas: $((percent / 10))
  selector: {matchLabels: {app: {{app}}, tier: web, track: canary}}
  template:
    metadata: {labels: {app: {{app}}, tier: web, track: canary}}
    spec: {containers: [{name: web, image: "nginx:1.26"}]}
END
kubectl -n {{ns}} rollout status deployment/{{app}}-canary --timeout=2m
kubectl -n {{ns}} set image deployment/{{app}}-canary web=nginx:1.27
