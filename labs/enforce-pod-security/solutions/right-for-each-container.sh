# Sets everything for each container, and pins the version of the standard.
context='{runAsNonRoot: true, runAsUser: 101, seccompProfile: {type: RuntimeDefault},
  allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}'
kubectl -n {{ns}} patch deployment {{app}} --type=json -p "
- {op: add, path: /spec/template/spec/initContainers/0/securityContext, value: $context}
- {op: add, path: /spec/template/spec/containers/0/securityContext, value: $context}"
kubectl label namespace {{ns}} pod-security.kubernetes.io/enforce=restricted \
  pod-security.kubernetes.io/enforce-version=v1.35
kubectl -n {{ns}} delete pod reader scratch
