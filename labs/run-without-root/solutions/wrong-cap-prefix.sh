# Writes the prefix, so containerd ignores the name.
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
          capabilities: {drop: [ALL], add: [CAP_NET_RAW]}'
