# Also forbids running wget, though the container must still run its programs.
kubeloop ssh node-1 -- 'cat > /etc/apparmor.d/exporter; apparmor_parser -r /etc/apparmor.d/exporter' <<END
profile {{profile}} {
  /** rix,
  /data/{{output}}/** w,
  deny /data/keys/** r,
  deny /{,usr/}bin/wget x,
}
END
kubectl -n {{ns}} patch deployment exporter -p '
spec:
  template:
    spec:
      containers:
      - name: exporter
        securityContext: {appArmorProfile: {type: Localhost, localhostProfile: {{profile}}}}'
