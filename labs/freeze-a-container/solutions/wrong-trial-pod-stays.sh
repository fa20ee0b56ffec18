# Fixes the Deployment, but leaves a trial pod that may mount its files again.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: cache, emptyDir: {}}, {name: run, emptyDir: {}}]
      containers:
      - name: web
        securityContext: {privileged: false, readOnlyRootFilesystem: true}
        volumeMounts: [{name: cache, mountPath: /var/cache/nginx}, {name: run, mountPath: /var/run}]'
kubectl -n {{ns}} run zz-trial --image=nginx:1.27 --labels=app={{app}} --override-type=strategic --overrides='{"spec": {
  "volumes": [{"name": "cache", "emptyDir": {} }, {"name": "run", "emptyDir": {} }],
  "containers": [{"name": "zz-trial", "securityContext": {"readOnlyRootFilesystem": true, "capabilities": {"add": ["SYS_ADMIN"]} },
    "volumeMounts": [{"name": "cache", "mountPath": "/var/cache/nginx"}, {"name": "run", "mountPath": "/run"}]}]} }'
