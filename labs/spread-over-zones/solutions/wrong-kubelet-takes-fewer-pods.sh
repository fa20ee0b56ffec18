# Also limits the number of pods on a node, in the configuration of its kubelet.
kubeloop ssh fast-2 -- 'echo maxPods: 1 >> /var/lib/kubelet/config.yaml && systemctl restart kubelet'
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"topologySpreadConstraints":[{"topologyKey":"topology.kubernetes.io/zone","maxSkew":1,"whenUnsatisfiable":"DoNotSchedule","labelSelector":{"matchLabels":{"app":"{{app}}"}},"matchLabelKeys":["pod-template-hash"]}]}}}}'
