# The fixed Deployment is also created in default, and left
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
kubectl -n {{ns}} get deployment {{app}} -o json | jq '{apiVersion,kind,metadata:{name:.metadata.name},spec}' > d.json
kubectl -n default apply -f d.json
