# Reads only the files of root.
kubeloop ssh node-1 -- 'cat > /etc/apparmor.d/exporter; apparmor_parser -r /etc/apparmor.d/exporter' <<END
profile {{profile}} {
  /** ix,
  owner /** r,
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
