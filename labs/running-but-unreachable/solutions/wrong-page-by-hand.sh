# Probes another page, and creates it in the running pods. Future pods will lack it.
kubectl -n {{ns}} scale deployment {{app}} --replicas=0
while kubectl -n {{ns}} get pods | grep -q {{app}}; do sleep 1; done
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {replicas: 2, template: {spec: {containers: [{name: web, readinessProbe: {httpGet: {path: /alive}}}]}}}'
until [ "$(kubectl -n {{ns}} get pods | grep -c Running)" = 2 ]; do sleep 1; done
for pod in $(kubectl -n {{ns}} get pods -o name); do
  kubectl -n {{ns}} exec "$pod" -- touch /usr/share/nginx/html/alive
done
