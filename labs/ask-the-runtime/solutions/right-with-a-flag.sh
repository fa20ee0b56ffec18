# Names the socket in a flag, and takes the id from the status of the pod.
kubeloop ssh node-2 -- '
  echo KUBELET_EXTRA_ARGS=--container-runtime-endpoint=unix:///run/containerd/containerd.sock > /etc/default/kubelet
  systemctl start containerd; systemctl enable containerd; systemctl restart kubelet
  echo {{plugin}} > /root/plugin.txt'
kubectl -n {{ns}} get pod orders -o 'jsonpath={.status.containerStatuses[?(@.name=="worker")].containerID}' |
  kubeloop ssh node-2 -- 'cat > /root/container.txt'
