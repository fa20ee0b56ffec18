# Also allows scratch files in /dev/shm.
kubeloop ssh node-1 -- 'cat > /etc/apparmor.d/exporter; apparmor_parser -r /etc/apparmor.d/exporter' <<END
profile {{profile}} {
  /** rix,
  /data/{{output}}/** w,
  /dev/shm/exporter-* w,
  deny /data/keys/** r,
}
END
kubectl -n {{ns}} patch deployment exporter -p '
spec:
  template:
    spec:
      containers:
      - name: exporter
        securityContext: {appArmorProfile: {type: Localhost, localhostProfile: {{profile}}}}'
