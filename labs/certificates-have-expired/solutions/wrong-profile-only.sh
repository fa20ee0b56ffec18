# Sets KUBECONFIG only for login shells.
kubeloop ssh controlplane -- kubeadm certs renew all
kubeloop ssh controlplane -- "crictl ps | awk '/etcd|kube-(api|sch|con)/ {print \$1}' | xargs crictl stop"
sleep 60
kubeloop ssh controlplane -- 'echo "export KUBECONFIG=/etc/kubernetes/admin.conf" >> /root/.bash_profile'
kubectl scale deployment {{app}} --replicas=2
sleep 30
