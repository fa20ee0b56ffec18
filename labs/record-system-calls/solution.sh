# The action SCMP_ACT_LOG allows a call, and writes it to the kernel's log.
cat > watch.json <<END
{
  "defaultAction": "SCMP_ACT_ALLOW",
  "syscalls": [{"names": ["chmod", "chroot", "mount", "setns"], "action": "SCMP_ACT_LOG"}]
}
END
for node in node-1 node-2; do kubeloop ssh $node -- 'cat > /var/lib/kubelet/seccomp/watch.json' < watch.json; done
kubectl -n {{ns}} patch daemonset agent -p '
spec: {template: {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: watch.json}}}}}'
kubectl -n {{ns}} rollout status daemonset agent
# The log has the number of each call.
kubeloop ssh node-1 -- "grep -o 'syscall=[0-9]*' /var/log/syslog | sort -u"
kubeloop ssh node-2 -- "grep -o 'syscall=[0-9]*' /var/log/syslog | sort -u"
# 90 is chmod, which both agents call, and 161 is chroot.
echo {{node}} > node.txt
echo chroot > call.txt
