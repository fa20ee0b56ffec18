# Adds a probe that may wait for the server for an hour.
kubectl -n {{ns}} get events --field-selector reason=Killing
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        startupProbe: {exec: {command: [sh, -c, "until curl -sf localhost; do sleep 1; done"]}, timeoutSeconds: 3600}'
kubeloop lab answer 1 liveness
kubectl -n {{ns}} rollout status deployment {{app}} --timeout=2m
