# Keeps a rule from an example that lets a program switch to any other profile.
kubeloop ssh node-1 -- 'cat > /etc/apparmor.d/exporter; apparmor_parser -r /etc/apparmor.d/exporter' <<END
profile {{profile}} {
  /** rix,
  /data/{{output}}/** w,
  deny /data/keys/** r,
  change_profile,
}
END
kubectl -n {{ns}} patch deployment exporter -p '
spec:
  template:
    spec:
      containers:
      - name: exporter
        securityContext: {appArmorProfile: {type: Localhost, localhostProfile: {{profile}}}}'
