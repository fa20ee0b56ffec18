# Waits until the process of the PID file exists.
# shellcheck disable=SC2016
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        startupProbe:
          exec: {command: [sh, -c, "kill -s 0 `cat /var/run/nginx.pid`"]}
          periodSeconds: 1
          failureThreshold: 30'
kubeloop lab answer 1 liveness
