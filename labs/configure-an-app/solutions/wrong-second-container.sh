# Patches a container of another name. That adds a second one, and leaves the first without its settings.
kubectl -n {{ns}} create configmap settings --from-literal=LOG_LEVEL={{level}}
kubectl -n {{ns}} create secret generic login --from-literal=password=tulip-{{pin}}
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      securityContext: {runAsUser: {{user}}}
      volumes: [{name: login, secret: {secretName: login}}]
      containers:
      - name: {{app}}
        image: busybox:1.36
        command: [sleep, infinity]
        envFrom: [{configMapRef: {name: settings}}]
        volumeMounts: [{name: login, mountPath: /etc/login}]'
