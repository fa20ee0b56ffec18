# Changes the Secret after the container has mounted its key with subPath.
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
        volumeMounts: [{name: login, mountPath: /etc/login/password, subPath: password}]'
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} patch secret login -p '{"stringData":{"password":"tulip"}}'
