# Leaves a pod without a profile for comparison, whose container is also named agent.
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
for node in node-1 node-2; do kubeloop ssh $node -- 'hostname; grep syscall= /var/log/syslog; true'; done
echo {{node}} > node.txt
echo chroot > call.txt
kubectl -n {{ns}} rollout status daemonset agent --timeout=2m
sleep 2
kubectl -n {{ns}} run agent --image=busybox:1.36 -- sleep infinity
kubectl -n {{ns}} wait --for=condition=Ready pod/agent --timeout=2m
