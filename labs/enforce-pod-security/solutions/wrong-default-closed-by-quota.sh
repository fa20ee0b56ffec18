# Also keeps pods out of the namespace default with a quota.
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
kubectl -n default create quota no-pods --hard=pods=0
