# Gives the ConfigMap's variable a prefix, and takes LOG_LEVEL from the Secret.
kubectl -n {{ns}} create configmap settings --from-literal=LOG_LEVEL={{level}}
kubectl -n {{ns}} create secret generic login --from-literal=LOG_LEVEL={{level}} --from-literal=password=tulip-{{pin}}
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      securityContext: {runAsUser: {{user}}}
      volumes: [{name: login, secret: {secretName: login}}]
      containers:
      - name: app
        envFrom: [{configMapRef: {name: settings}, prefix: APP_}, {secretRef: {name: login}}]
        volumeMounts: [{name: login, mountPath: /etc/login}]'
