# Mounts the password from a second key, and leaves a wrong value in the key password.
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
kubectl -n {{ns}} patch secret login -p '{"stringData": {"password": "tulip", "new": "tulip-{{pin}}"}}'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {volumes: [{name: login, secret: {items: [{key: new, path: password}]}}]}}}'
