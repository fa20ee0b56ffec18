# Each attempt may take a minute, so the startup probe of a hanging server fails for five hours.
kubectl -n {{ns}} get events --field-selector reason=Killing
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        startupProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1, timeoutSeconds: 60, failureThreshold: 300}'
kubeloop lab answer 1 liveness
