# Serves a page of its own from a ConfigMap, and not that of the image.
kubectl -n {{ns}} create configmap page --from-literal=index.html='<h1>Welcome to nginx!</h1>'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, emptyDir: {}}, {name: run, emptyDir: {}}, {name: page, configMap: {name: page}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run},
          {name: page, mountPath: /usr/share/nginx/html}]'
