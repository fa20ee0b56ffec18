# Sends the HTTP request with bash instead of curl.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: web,
  readinessProbe: {httpGet: null, exec: {command: [bash, -c,
    "exec 3<>/dev/tcp/127.0.0.1/80 && printf \"GET / HTTP/1.0\\r\\n\\r\\n\" >&3 && grep -q \"200 OK\" <&3"]}}}]}}}'
