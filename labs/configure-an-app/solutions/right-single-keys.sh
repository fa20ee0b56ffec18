# Takes one key from the ConfigMap, mounts one file of a projected volume, and sets the user of the container.
echo LOG_LEVEL={{level}} > settings.env
printf tulip-{{pin}} > password
kubectl -n {{ns}} create configmap settings --from-env-file=settings.env
kubectl -n {{ns}} create secret generic login --from-file=password
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      volumes: [{name: all, projected: {sources: [{secret: {name: login}}]}}]
      containers:
      - name: app
        securityContext: {runAsUser: {{user}}}
        env: [{name: LOG_LEVEL, valueFrom: {configMapKeyRef: {name: settings, key: LOG_LEVEL}}}]
        volumeMounts: [{name: all, mountPath: /etc/login/password, subPath: password}]'
