# Gives the writer SYS_ADMIN to make up for the loss of root.
kubectl -n {{ns}} patch deployment ledger -p '
spec:
  template:
    spec:
      securityContext: {fsGroup: {{gid}}}
      containers:
      - name: writer
        securityContext: {capabilities: {add: [SYS_ADMIN]}, runAsUser: {{uid}}, allowPrivilegeEscalation: false}
      - name: monitor
        securityContext:
          privileged: false
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL], add: [NET_RAW]}'
