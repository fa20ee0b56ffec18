# Copies the profile to /tmp and only links it: /tmp is emptied at boot.
for n in node-1 node-2; do
  kubeloop ssh $n -- 'cat > /tmp/agent.apparmor; ln -s /tmp/agent.apparmor /etc/apparmor.d/agent; apparmor_parser /etc/apparmor.d/agent' < agent.apparmor
  kubeloop ssh $n -- 'cat > /var/lib/kubelet/seccomp/agent.json' < agent.json
done
kubectl -n {{ns}} patch ds agent -p '{"spec":{"template":{"spec":{"containers":[{"name":"agent","securityContext":{"appArmorProfile":{"type":"Localhost","localhostProfile":"{{profile}}"},"seccompProfile":{"type":"Localhost","localhostProfile":"agent.json"}}}]}}}}'
