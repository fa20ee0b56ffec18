# The volume hides the directory /var/cache/nginx.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, emptyDir: {}}, {name: run, emptyDir: {}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache}, {name: run, mountPath: /var/run}]'
