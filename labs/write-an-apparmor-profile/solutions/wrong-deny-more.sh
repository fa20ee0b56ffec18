# Also hides /sys and /opt, though all other files must stay readable.
kubeloop ssh node-1 -- 'mkdir -p /etc/apparmor.d; cat > /etc/apparmor.d/exporter; apparmor_parser -r /etc/apparmor.d/exporter' <<'END'
profile {{profile}} {
  /** rix,
  /data/{{output}}/** w,
  deny /data/keys/** r,
  deny /sys/** rwklx,
  deny /opt/** rwklx,
}
END
kubectl -n {{ns}} patch deployment exporter -p '
spec:
  template:
    spec:
      containers:
      - name: exporter
        securityContext: {appArmorProfile: {type: Localhost, localhostProfile: {{profile}}}}'

sleep 20
kubectl -n {{ns}} exec deployment/exporter -- cat /sys/fs/cgroup/memory.max 2>&1 | grep 'Permission denied'
