# Also reserves a node for the large pod, by limiting its kubelet to one pod.
kubectl patch deployment {{app}} -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubectl patch deployment workers -p '{"spec":{"template":{"spec":{"schedulerName":"bin-packing"}}}}'
kubeloop ssh node-3 -- 'echo "maxPods: 1" >> /var/lib/kubelet/config.yaml'
