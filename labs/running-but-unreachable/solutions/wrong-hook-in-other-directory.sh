# Writes the page to /var/www/html in a hook, then creates it by hand in the pods.
kubectl -n {{ns}} scale deployment {{app}} --replicas=0
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web,
  lifecycle: {postStart: {exec: {command: [sh, -c, "mkdir -p /var/www/html; echo ok > /var/www/html/{{path}}"]}}}}]}}}'
kubectl -n {{ns}} scale deployment {{app}} --replicas=2
sleep 45
for pod in $(kubectl -n {{ns}} get pods -o name); do
  kubectl -n {{ns}} exec "$pod" -- sh -c 'echo ok > /usr/share/nginx/html/{{path}}'
done
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=10m
