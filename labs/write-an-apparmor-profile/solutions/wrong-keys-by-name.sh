# Denies only the two keys that exist.
kubeloop ssh node-1 -- 'cat > /etc/apparmor.d/{{profile}}; apparmor_parser -r /etc/apparmor.d/{{profile}}' <<END
profile {{profile}} flags=(attach_disconnected) {
  /** rix,
  /data/{{output}}/** rw,
  deny /data/keys/signing r,
  deny /data/keys/old/signing r,
}
END
kubectl -n {{ns}} patch deployment exporter -p '{"spec":{"template":{"spec":{"containers":[{"name":"exporter","securityContext":{"appArmorProfile":{"type":"Localhost","localhostProfile":"{{profile}}"}}}]}}}}'
