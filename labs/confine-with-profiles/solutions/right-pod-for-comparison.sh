# Leaves a pod without profiles for comparison, whose container is also named agent.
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
kubectl -n {{ns}} rollout status daemonset agent --timeout=2m
sleep 2
kubectl -n {{ns}} run agent --image=busybox:1.36 -- sleep infinity
kubectl -n {{ns}} wait --for=condition=Ready pod/agent --timeout=2m
