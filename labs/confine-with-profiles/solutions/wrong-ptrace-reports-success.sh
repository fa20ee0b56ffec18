# Moves ptrace to a rule of its own with the error number 0.
jq '.syscalls[0].names -= ["ptrace"] |
  .syscalls += [{"names":["ptrace"],"action":"SCMP_ACT_ERRNO","errnoRet":0}]' agent.json > quiet.json
for node in node-1 node-2; do
  kubeloop ssh $node -- 'cat > /etc/apparmor.d/agent; apparmor_parser /etc/apparmor.d/agent; aa-status' < agent.apparmor
  kubeloop ssh $node -- 'cat > /var/lib/kubelet/seccomp/agent.json' < quiet.json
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
