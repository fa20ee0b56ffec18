# Adds the capability without dropping the default ones.
kubectl -n {{ns}} patch deployment ledger -p '
spec:
  template:
    spec:
      securityContext: {fsGroup: {{gid}}}
      containers:
      - name: writer
        securityContext: {runAsUser: {{uid}}, allowPrivilegeEscalation: false}
      - name: monitor
        securityContext: {privileged: false, allowPrivilegeEscalation: false, capabilities: {add: [NET_RAW]}}'
kubectl -n {{ns}} rollout status deployment/ledger
