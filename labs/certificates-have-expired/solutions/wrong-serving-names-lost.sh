# Signs the serving certificate with openssl, for the addresses of the node.
kubeloop ssh controlplane -- 'kubeadm certs check-expiration && kubeadm certs renew all'
kubeloop ssh controlplane -- bash <<'END'
set -e
cd /etc/kubernetes/pki
echo "subjectAltName=DNS:controlplane,DNS:localhost,IP:127.0.0.1,IP:$(hostname -i | cut -d ' ' -f 1)" > /root/ext
echo extendedKeyUsage=serverAuth >> /root/ext
openssl req -new -key apiserver.key -subj /CN=kube-apiserver -out /root/api.csr
openssl x509 -req -in /root/api.csr -CA ca.crt -CAkey ca.key -CAcreateserial -days 365 \
  -extfile /root/ext -out apiserver.crt
END
kubeloop ssh controlplane -- 'cp /etc/kubernetes/admin.conf /root/.kube/config'
kubeloop ssh controlplane -- 'mkdir /root/away && mv /etc/kubernetes/manifests/* /root/away &&
  while crictl ps | grep -Eq "etcd|kube-(api|sch|con)"; do sleep 1; done; sleep 1;
    mv /root/away/* /etc/kubernetes/manifests'
until kubectl scale deployment {{app}} --replicas 2 2> /dev/null; do sleep 1; done
