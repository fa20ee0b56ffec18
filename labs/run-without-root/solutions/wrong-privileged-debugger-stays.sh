# Sets the contexts, and inspects the writer from a sysadmin debug container that keeps running.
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
kubectl -n {{ns}} rollout status deployment/ledger
kubectl -n {{ns}} debug "$(kubectl -n {{ns}} get pods --sort-by=.metadata.creationTimestamp -o name | tail -n 1)" \
  --image busybox:1.36 --target writer --profile sysadmin -- sleep infinity
