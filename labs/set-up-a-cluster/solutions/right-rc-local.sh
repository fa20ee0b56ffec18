# Turns swap off in /etc/rc.local, which systemd runs at boot, and sets KUBECONFIG in ~/.bash_login.
kubeloop ssh controlplane -- 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf && sysctl --system'
kubeloop ssh node-1 -- 'printf "#!/bin/sh\nswapoff -a\n" > /etc/rc.local && chmod +x /etc/rc.local && /etc/rc.local'
kubeloop ssh node-1 -- systemctl enable --now containerd
kubeloop ssh controlplane -- kubeadm init --pod-network-cidr {{pods}}.0.0/16
kubeloop ssh controlplane -- 'echo export KUBECONFIG=/etc/kubernetes/admin.conf > ~/.bash_login'
kubeloop ssh controlplane -- kubectl --kubeconfig /etc/kubernetes/admin.conf apply -f /root/network-plugin.yaml
kubeloop ssh node-1 -- "$(kubeloop ssh controlplane -- kubeadm token create --print-join-command)"
