# Declares the server's port, and uses its name in the startup probe.
kubectl -n {{ns}} get events --field-selector reason=Killing
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - name: web
        ports: [{name: http, containerPort: 80}]
        startupProbe: {tcpSocket: {port: http}, periodSeconds: 1, failureThreshold: 30}'
kubeloop lab answer 1 liveness
