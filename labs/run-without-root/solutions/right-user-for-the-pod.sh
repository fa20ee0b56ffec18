# Sets user and group for the pod, and makes the monitor the exception.
kubectl -n {{ns}} patch deployment ledger -p '
spec:
  template:
    spec:
      securityContext: {runAsUser: {{uid}}, runAsGroup: {{gid}}}
      containers:
      - name: writer
        securityContext: {runAsUser: null, allowPrivilegeEscalation: false}
      - name: monitor
        securityContext:
          runAsUser: 0
          privileged: null
          allowPrivilegeEscalation: false
          capabilities: {drop: [ALL], add: [NET_RAW]}'
