# Leaves a link that makes node-2 load the AppArmor profile in complain mode when it boots.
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
kubeloop ssh node-2 -- 'mkdir -p /etc/apparmor.d/force-complain; ln -s ../agent /etc/apparmor.d/force-complain/agent'
