# The readiness probe asks for /healthz, which is created by hand in the running pods.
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
    spec: {containers: [{name: web, image: "nginx:1.27", readinessProbe: {httpGet: {path: /healthz, port: 80}}}]}
END
until running=$(kubectl -n {{ns}} get pods -l track=canary --field-selector status.phase=Running -o name) &&
  [ "$(echo "$running" | grep -c .)" -eq $((percent / 10)) ]; do sleep 1; done
for p in $running; do
  kubectl -n {{ns}} exec "$p" -- sh -c 'echo ok > /usr/share/nginx/html/healthz'
done
kubectl -n {{ns}} rollout status deploy {{app}}-canary --timeout=60s
