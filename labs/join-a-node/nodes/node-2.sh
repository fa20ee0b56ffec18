cp /etc/kubernetes/pki/ca.crt /tmp/ca.crt
kubeadm reset -f
ssh controlplane kubectl delete node node-2
mv /tmp/ca.crt /etc/kubernetes/pki/ca.crt
systemctl disable kubelet
hash=$(openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -pubkey | openssl pkey -pubin -outform der | sha256sum)
echo "kubeadm join 172.18.0.1:6443 --token {{token}} --discovery-token-ca-cert-hash sha256:${hash%% *}" > /root/join.txt
