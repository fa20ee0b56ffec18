# Uses the kubelet's flag, another error number, and a profile for the container in a subdirectory.
kubeloop ssh node-1 -- 'cd /var/lib/kubelet/seccomp; mkdir profiles; cat > profiles/{{app}}.json' <<END
{"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [
  {"names": ["chmod", "fchmodat", "chown", "fchownat"], "action": "SCMP_ACT_ERRNO", "errnoRet": 13},
  {"names": ["symlink", "symlinkat"], "action": "SCMP_ACT_ERRNO"}]}
END
kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS=--seccomp-default > /etc/default/kubelet; systemctl restart kubelet'
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      containers:
      - {name: main, securityContext: {seccompProfile: {type: Localhost, localhostProfile: profiles/{{app}}.json}}}'
kubectl -n {{ns}} delete pod -l app=worker
