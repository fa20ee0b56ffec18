# Also turns on warnings for a Pod Security level in the namespace.
kubectl -n {{ns}} patch deployment ledger -p '
spec:
  template:
    spec:
      securityContext: {fsGroup: {{gid}}}
      containers:
      - name: writer
        securityContext: {runAsUser: {{uid}}, allowPrivilegeEscalation: false}
      - name: monitor
        securityContext:
          privileged: false
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL], add: [NET_RAW]}'
kubectl label namespace {{ns}} pod-security.kubernetes.io/warn=baseline
