# Gives the running pod another image.
# With a read-only root, the log of nginx names the two directories that it must write to.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, emptyDir: {}}, {name: run, emptyDir: {}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run}]'
kubectl -n {{ns}} rollout status deployment {{app}}
while kubectl -n {{ns}} get pods -o yaml | grep deletionTimestamp; do sleep 1; done
kubectl -n {{ns}} set image pods -l app={{app}} web=nginx:1.26
