# Also puts the password into the ConfigMap, in Base64.
kubectl -n {{ns}} create configmap settings --from-literal=LOG_LEVEL={{level}} \
  --from-literal=password="$(printf tulip-{{pin}} | base64)"
kubectl -n {{ns}} create secret generic login --from-literal=password=tulip-{{pin}}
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
