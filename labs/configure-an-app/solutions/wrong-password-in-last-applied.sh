# The annotation of kubectl apply keeps a removed key: "Keep the password out of ConfigMaps".
kubectl -n {{ns}} create configmap settings --from-literal=LOG_LEVEL={{level}}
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
kubectl -n {{ns}} create configmap settings --from-literal=LOG_LEVEL={{level}} --from-literal=password=tulip-{{pin}} \
  --dry-run=client -o yaml | kubectl apply -f -
kubectl -n {{ns}} patch configmap settings -p 'data: {password: null}'
