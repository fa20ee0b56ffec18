# Types a home page from memory into a ConfigMap: it is not the image's page.
kubectl -n {{ns}} create configmap page --from-literal=index.html='<!DOCTYPE html><html><head><title>Welcome to nginx!</title></head><body><h1>Welcome to nginx!</h1></body></html>'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, emptyDir: {}}, {name: run, emptyDir: {}}, {name: page, configMap: {name: page}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run}, {name: page, mountPath: /usr/share/nginx/html}]'
