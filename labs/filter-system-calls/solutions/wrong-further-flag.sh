# Copies a line of flags that also sets a label.
kubeloop ssh node-1 -- 'cat > /var/lib/kubelet/seccomp/files.json' <<END
{
  "defaultAction": "SCMP_ACT_ALLOW",
  "syscalls": [{"names": ["chmod", "chown", "symlink"], "action": "SCMP_ACT_ERRNO"}]
}
END
kubeloop ssh node-1 -- 'echo "KUBELET_EXTRA_ARGS=--seccomp-default --node-labels=seccomp=on" > /etc/default/kubelet
  systemctl restart kubelet'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: files.json}}}}}'
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} rollout restart deployment legacy
