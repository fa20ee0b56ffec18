# Selects by one of the Deployment's two labels, which no other pod has.
kubectl create namespace {{ns}}
kubectl -n {{ns}} apply -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: {{replicas}}
  selector: {matchLabels: {app: {{app}}, tier: web}}
  template:
    metadata: {labels: {app: {{app}}, tier: web}}
    spec: {containers: [{name: web, image: "nginx:1.27"}]}
END
kubectl -n {{ns}} expose deployment {{app}} --type=NodePort --port={{port}} --target-port=80 --selector=tier=web
