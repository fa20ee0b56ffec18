# Sets up the cluster, and keeps an archive of pki on the worker.
kubeloop ssh controlplane -- 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system'
kubeloop ssh node-1 -- 'swapoff -a && sed -i /swap/d /etc/fstab && systemctl enable --now containerd'
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'mkdir -p ~/.kube && cp /etc/kubernetes/admin.conf ~/.kube/config'
kubeloop ssh controlplane -- kubectl apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
kubeloop ssh controlplane -- 'tar -czf /root/pki.tgz -C /etc/kubernetes pki && scp /root/pki.tgz node-1:/root/'
