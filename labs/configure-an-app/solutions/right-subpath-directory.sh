# The item lies in a directory, which is mounted by subPath; the container overrides the user.
kubectl -n {{ns}} create configmap settings --from-literal=LOG_LEVEL={{level}}
kubectl -n {{ns}} create secret generic login --from-literal=password=tulip-{{pin}}
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      securityContext: {runAsUser: 5}
      volumes: [{name: login, secret: {secretName: login, items: [{key: password, path: login/password}]}}]
      containers:
      - name: app
        securityContext: {runAsUser: {{user}}, readOnlyRootFilesystem: true}
        volumeMounts: [{name: login, mountPath: /etc/login, subPath: login}]'
kubectl -n {{ns}} set env deployment/{{app}} --from=configmap/settings
