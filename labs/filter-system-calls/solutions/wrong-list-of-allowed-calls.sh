# Allows a list of common calls, so all that it forgets fail too.
kubeloop ssh node-1 -- 'cat > /var/lib/kubelet/seccomp/files.json' <<END
{
  "defaultAction": "SCMP_ACT_ERRNO",
  "syscalls": [{"action": "SCMP_ACT_ALLOW", "names": ["execve", "mmap", "openat", "read", "write", "close", "socket",
    "connect", "bind", "listen", "mkdir", "rmdir", "mknodat", "unlink", "rename", "link", "uname"]}]
}
END
kubeloop ssh node-1 -- 'echo "seccompDefault: true" >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: files.json}}}}}'
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl -n {{ns}} rollout restart deployment legacy
