# Leaves the ConfigMap of a first attempt, which overrides the right one.
kubectl -n {{ns}} create configmap setting --from-literal=LOG_LEVEL={{level}}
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
        envFrom: [{configMapRef: {name: settings}}, {configMapRef: {name: setting}}]
        volumeMounts: [{name: login, mountPath: /etc/login}]'
