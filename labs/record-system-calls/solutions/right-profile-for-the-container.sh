# Sets the profile for the container, with a rule for each call.
for node in node-1 node-2; do
  kubeloop ssh $node -- 'cat > /var/lib/kubelet/seccomp/audit.json' <<END
{"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [
  {"names": ["setns", "unshare", "mount"], "action": "SCMP_ACT_LOG"},
  {"names": ["chroot"], "action": "SCMP_ACT_LOG"}, {"names": ["chmod", "fchmodat"], "action": "SCMP_ACT_LOG"}]}
END
done
kubectl -n {{ns}} patch daemonset agent -p '
spec:
  template:
    spec:
      containers: [{name: agent, securityContext: {seccompProfile: {type: Localhost, localhostProfile: audit.json}}}]'
echo node/{{node}} > node.txt
echo 'chroot(2)' > call.txt
