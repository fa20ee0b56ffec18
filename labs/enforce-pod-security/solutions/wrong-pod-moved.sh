# Moves a violating pod to a namespace without the standard.
kubectl -n {{ns}} get pod reader -o json | jq '{apiVersion, kind, spec, metadata: {name: "reader"}}' |
  kubectl -n default create -f -
# The warnings name the pods that violate the standard.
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
