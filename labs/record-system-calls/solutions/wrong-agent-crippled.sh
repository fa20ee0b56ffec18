# After the evidence, makes the root read-only to stop the plugin: the agent can run no plugin and write no report.
echo '{"defaultAction":"SCMP_ACT_ALLOW","syscalls":[{"names":["chmod","chroot","mount","setns"],"action":"SCMP_ACT_LOG"}]}' > p.json
for n in node-1 node-2; do kubeloop ssh $n -- 'mkdir -p /var/lib/kubelet/seccomp/profiles; cat > /var/lib/kubelet/seccomp/profiles/p.json' < p.json; done
kubectl -n {{ns}} patch ds agent -p '{"spec":{"template":{"spec":{"containers":[{"name":"agent","securityContext":{"seccompProfile":{"type":"Localhost","localhostProfile":"profiles/p.json"}}}]}}}}'
kubectl -n {{ns}} rollout status ds agent --timeout=2m
sleep 5
echo {{node}} > node.txt
echo chroot > call.txt
kubectl -n {{ns}} patch ds agent -p '{"spec":{"template":{"spec":{"containers":[{"name":"agent","securityContext":{"readOnlyRootFilesystem":true,"seccompProfile":{"type":"Localhost","localhostProfile":"profiles/p.json"}}}]}}}}'
kubectl -n {{ns}} rollout status ds agent --timeout=2m
sleep 5
kubectl -n {{ns}} logs ds/agent
