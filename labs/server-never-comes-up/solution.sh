kubectl -n {{ns}} get events --field-selector reason=Killing
# The other probes wait until the startup probe has succeeded; it allows 30 seconds.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        startupProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1, failureThreshold: 30}'
kubeloop lab answer 1 liveness
