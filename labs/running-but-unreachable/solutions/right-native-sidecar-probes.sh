# Probes the server from a native sidecar.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers: [{name: web, readinessProbe: null}]
      initContainers:
      - name: watcher
        image: busybox:1.36
        command: [sleep, infinity]
        restartPolicy: Always
        readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 3}'
