# Writes a new file with only the two settings, so the kubelet loses its CA, DNS server and static pods.
kubeloop ssh node-1 -- 'cat > /var/lib/kubelet/config.yaml' <<END
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
maxPods: {{pods}}
systemReserved: {memory: {{reserved}}Mi}
END
kubeloop ssh node-1 -- 'echo KUBELET_EXTRA_ARGS= > /etc/default/kubelet; systemctl enable kubelet; systemctl restart kubelet'
