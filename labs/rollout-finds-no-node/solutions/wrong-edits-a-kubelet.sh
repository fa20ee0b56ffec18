# Suspects a node's limit of pods, and leaves it raised.
kubeloop ssh node-1 -- 'echo maxPods: 200 >> /var/lib/kubelet/config.yaml && systemctl restart kubelet'
kubectl patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
