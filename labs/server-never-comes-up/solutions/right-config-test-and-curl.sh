# Uses a startup probe that tests the configuration and asks for the page.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web,
  startupProbe: {exec: {command: [sh, -c, "nginx -c /etc/nginx/nginx.conf -t && curl -fs localhost"]},
  periodSeconds: 1, failureThreshold: 30}}]}}}'
kubeloop lab answer 1 liveness
