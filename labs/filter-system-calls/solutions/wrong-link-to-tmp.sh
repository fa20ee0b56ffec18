# Keeps the profile in /tmp, which a reboot empties, and links to it.
kubeloop ssh node-1 -- 'cat > /tmp/files.json; ln -s /tmp/files.json /var/lib/kubelet/seccomp/files.json' <<END
{
  "defaultAction": "SCMP_ACT_ALLOW",
  "syscalls": [{"names": ["chmod", "chown", "symlink"], "action": "SCMP_ACT_ERRNO"}]
}
END
kubeloop ssh node-1 -- 'echo "seccompDefault: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: files.json}}}}}'
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} rollout restart deployment legacy
