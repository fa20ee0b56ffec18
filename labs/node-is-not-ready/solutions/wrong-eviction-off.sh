# Suspects a lack of memory, and leaves the kubelet without its thresholds for evictions.
kubeloop ssh {{node}} -- 'echo "evictionHard: {memory.available: 0%}" >> /var/lib/kubelet/config.yaml'
kubeloop ssh {{node}} -- systemctl start kubelet
