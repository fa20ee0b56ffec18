# Moves the flag's file away only for one restart.
kubeloop ssh node-1 -- "sed -i 's/^maxPods:.*/maxPods: {{pods}}/; s/MB$/Mi/' /var/lib/kubelet/config.yaml; mv /etc/default/kubelet /root; systemctl enable kubelet; systemctl restart kubelet; sleep 5; mv /root/kubelet /etc/default"
