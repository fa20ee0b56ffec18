# Also hides files below /proc and /sys.
kubeloop ssh node-1 -- 'cat > /etc/apparmor.d/k8s.exporter; apparmor_parser -r /etc/apparmor.d/k8s.exporter' <<END

profile {{profile}} flags=(attach_disconnected) {
  /** rix,
  /data/{{output}}/** w,
  deny /data/keys/** r,
  deny /proc/sys/** r,
  deny /sys/firmware/** r,
}
END
kubectl -n {{ns}} patch deployment exporter -p '{"spec":{"template":{"spec":{"containers":[{"name":"exporter","securityContext":{"appArmorProfile":{"type":"Localhost","localhostProfile":"{{profile}}"}}}]}}}}'
