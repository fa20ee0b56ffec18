# Writes the password with echo, which adds a line break to it.
echo tulip-{{pin}} > password
kubectl -n {{ns}} create configmap settings --from-literal=LOG_LEVEL={{level}}
kubectl -n {{ns}} create secret generic login --from-file=password
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      securityContext: {runAsUser: {{user}}}
      volumes: [{name: login, secret: {secretName: login}}]
      containers:
      - name: app
        envFrom: [{configMapRef: {name: settings}}]
        volumeMounts: [{name: login, mountPath: /etc/login}]'
kubectl -n {{ns}} rollout status deployment {{app}}
