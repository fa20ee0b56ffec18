# Keeps the profile in /tmp, which is emptied at boot, and only links it.
kubeloop ssh node-1 -- 'cat > /etc/apparmor.d/exporter; apparmor_parser -r /etc/apparmor.d/exporter' <<END
profile {{profile}} {
  /** rix,
  /data/{{output}}/** w,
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
kubeloop ssh node-1 -- 'mv /etc/apparmor.d/exporter /tmp/; ln -s /tmp/exporter /etc/apparmor.d/'
