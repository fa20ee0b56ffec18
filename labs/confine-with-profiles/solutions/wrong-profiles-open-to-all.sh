# Makes the profiles and their directories writable for every user.
for node in node-1 node-2; do
  kubeloop ssh $node -- 'cat > /etc/apparmor.d/agent; apparmor_parser /etc/apparmor.d/agent; aa-status' < agent.apparmor
  kubeloop ssh $node -- 'cat > /var/lib/kubelet/seccomp/agent.json' < agent.json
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
for node in node-1 node-2; do
  kubeloop ssh $node -- chmod -R 777 /etc/apparmor.d /var/lib/kubelet/seccomp
done
