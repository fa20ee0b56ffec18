# Also lowers the number of pods in the kubelet's configuration on general-1.
kubectl describe node big-1
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      tolerations: [{key: team, value: {{ns}}, effect: NoSchedule}]
      nodeSelector: {size: big}'
kubeloop ssh general-1 -- 'echo maxPods: 5 >> /var/lib/kubelet/config.yaml; systemctl restart kubelet'
