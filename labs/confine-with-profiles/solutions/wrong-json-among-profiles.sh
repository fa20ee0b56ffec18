# Copies both files to /etc/apparmor.d, and the seccomp profile to the kubelet too.
for node in node-1 node-2; do
  kubeloop ssh $node -- 'cat > /etc/apparmor.d/agent; apparmor_parser /etc/apparmor.d/agent; aa-status' < agent.apparmor
  kubeloop ssh $node -- 'cat > /var/lib/kubelet/seccomp/agent.json' < agent.json
  kubeloop ssh $node -- 'cat > /etc/apparmor.d/agent.json' < agent.json
done
kubectl -n {{ns}} patch daemonset agent -p '
spec:
  template:
    spec:
      containers:
      - name: agent
        securityContext:
          appArmorProfile: {type: Localhost, localhostProfile: {{profile}}}
          seccompProfile: {type: Localhost, localhostProfile: agent.json}'
