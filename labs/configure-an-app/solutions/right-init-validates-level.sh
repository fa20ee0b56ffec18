# Adds an init container that tests the level against the list of known levels.
kubectl -n {{ns}} create configmap settings --from-literal=LOG_LEVEL={{level}}
kubectl -n {{ns}} create secret generic login --from-literal=password=tulip-{{pin}}
# shellcheck disable=SC2016
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      securityContext: {runAsUser: {{user}}}
      volumes: [{name: login, secret: {secretName: login}}]
      initContainers:
      - name: validate
        image: busybox:1.36
        envFrom: [{configMapRef: {name: settings}}]
        command: [sh, -c, "case $LOG_LEVEL in debug|info|warning|error) exit 0;; *) exit 1;; esac"]
      containers:
      - name: app
        envFrom: [{configMapRef: {name: settings}}]
        volumeMounts: [{name: login, mountPath: /etc/login}]'
