# The warnings name the pods that violate the standard.
kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=restricted
# The label stops only new pods. Delete those without a workload, and change the template of the others.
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
