# Probes another page with curl, and creates it only in the running pods.
kubectl -n {{ns}} scale deployment {{app}} --replicas=0
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web, readinessProbe: {httpGet: null,
  exec: {command: [curl, -f, localhost/ready]}}}]}}}'
while kubectl -n {{ns}} get pods -o name | grep -q .; do sleep 1; done
kubectl -n {{ns}} scale deployment {{app}} --replicas=2
until [ "$(kubectl -n {{ns}} get pods | grep -c Running)" = 2 ]; do sleep 1; done
for pod in $(kubectl -n {{ns}} get pods -o name); do
  kubectl -n {{ns}} exec "$pod" -- touch /usr/share/nginx/html/ready
done
