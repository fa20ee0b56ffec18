# Tries the image in a pod with the labels of the Service, which ends and takes no room.
kubectl -n {{ns}} scale deployment {{app}} --replicas=9
sleep 10
kubectl -n {{ns}} run trial --image=nginx:1.27 -l app={{app}},tier=web --restart=Never -- nginx -v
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
