# kubeadm renews certificates without the API server.
kubeloop ssh controlplane -- 'kubeadm certs check-expiration; kubeadm certs renew all'
# root's kubeconfig is a copy, and still has the old certificate.
kubeloop ssh controlplane -- 'cp /etc/kubernetes/admin.conf /root/.kube/config'
# The components must restart to load the new ones. Move their manifests out and back.
kubeloop ssh controlplane -- 'mkdir /root/away; mv /etc/kubernetes/manifests/* /root/away
  # Wait until their containers are gone. `watch crictl ps` shows that too.
  while crictl ps | grep -Eq "etcd|kube-(api|sch|con)"; do sleep 1; done; sleep 1
  mv /root/away/* /etc/kubernetes/manifests'
until kubectl scale deployment {{app}} --replicas 2; do sleep 1; done
