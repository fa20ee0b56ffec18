# Pauses blue and changes its strategy to Recreate, then puts both back.
kubectl -n {{ns}} rollout pause deployment {{app}}-blue
kubectl -n {{ns}} patch deployment {{app}}-blue -p '{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}'
sleep 10
kubectl -n {{ns}} apply -f - <<END
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}-green}
spec:
  replicas: 3
  selector: {matchLabels: {app: next}}
  template:
    metadata: {labels: {app: next}}
    spec:
      containers:
      - name: web
        image: nginx:1.27
        ports: [{name: http, containerPort: 80}]
        readinessProbe: {httpGet: {port: 80}}
END
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app=next
kubectl -n {{ns}} patch deployment {{app}}-blue -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
kubectl -n {{ns}} rollout resume deployment {{app}}-blue
