kubeloop ssh node-1 -- 'echo blue > /etc/app/colour'
kubectl label namespace default pod-security.kubernetes.io/enforce=baseline
