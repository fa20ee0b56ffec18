# Names both profiles for the pod, and removes the container's own setting.
for node in node-1 node-2; do
  kubeloop ssh $node -- 'cd /etc/apparmor.d; cat > {{profile}}; apparmor_parser -r {{profile}}' < agent.apparmor
  kubeloop ssh $node -- 'cd /var/lib/kubelet/seccomp; mkdir profiles; cat > profiles/a.json' < agent.json
done
kubectl -n {{ns}} patch daemonset agent -p '
spec:
  template:
    spec:
      securityContext:
        appArmorProfile: {type: Localhost, localhostProfile: {{profile}}}
        seccompProfile: {type: Localhost, localhostProfile: profiles/a.json}
      containers: [{name: agent, securityContext: null}]'
