# Mounts a writable copy of /etc, and relies on a user other than root.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      securityContext: {runAsUser: 101}
      initContainers:
      - name: copy
        image: nginx:1.27
        command: [cp, -r, /etc/., /copy]
        securityContext: {runAsUser: 0}
        volumeMounts: [{name: etc, mountPath: /copy}]
      volumes: [{name: etc, emptyDir: {}}, {name: cache, emptyDir: {}}, {name: run, emptyDir: {}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts:
          [{name: etc, mountPath: /etc}, {name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run}]'
