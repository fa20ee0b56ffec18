# Has nginx serve a copy of the page from a writable volume.
kubectl -n {{ns}} create configmap conf --from-literal=default.conf='server { listen 80; location / { root /www; } }'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, emptyDir: {}}, {name: run, emptyDir: {}}, {name: www, emptyDir: {}},
          {name: conf, configMap: {name: conf}}]
      initContainers:
      - {name: copy, image: "nginx:1.27", command: [cp, /usr/share/nginx/html/index.html, /www/],
         volumeMounts: [{name: www, mountPath: /www}]}
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run},
          {name: conf, mountPath: /etc/nginx/conf.d}, {name: www, mountPath: /www}]'
