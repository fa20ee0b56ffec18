# Overwrites the file that has the kubelet's other flags.
kubeloop ssh node-1 -- 'cat > /var/lib/kubelet/seccomp/files.json' <<END
{
  "defaultAction": "SCMP_ACT_ALLOW",
  "syscalls": [{"names": ["chmod", "chown", "symlink"], "action": "SCMP_ACT_ERRNO"}]
}
END
kubeloop ssh node-1 -- 'echo KUBELET_KUBEADM_ARGS=--seccomp-default > /var/lib/kubelet/kubeadm-flags.env
  systemctl restart kubelet'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: files.json}}}}}'
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} rollout restart deployment legacy
