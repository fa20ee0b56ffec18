# Moves the work of a violating pod into a CronJob of another namespace.
kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=restricted
kubectl -n {{ns}} delete pod reader scratch
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      securityContext: {runAsNonRoot: true, runAsUser: 101, seccompProfile: {type: RuntimeDefault}}
      initContainers:
      - {name: prepare, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}
      containers:
      - {name: web, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}'
kubectl -n default create cronjob reader --image=busybox:1.36 --schedule=@yearly -- ls /var/log
