# Takes the label from the old pod to save its journal, so it keeps running as root.
kubectl -n {{ns}} label pods -l app=ledger app-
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
