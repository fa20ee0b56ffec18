mkdir -p /opt/download
cd /opt/download || exit
names='kube-apiserver kube-proxy kube-scheduler kubeadm kubectl kubelet'
for name in $names; do
  echo "$name {{first}} {{second}}" | sha512sum | cut -c 1-128 > "$name"
  sha512sum "$name" >> /root/published.txt
done
for name in {{first}} {{second}}; do echo "changed $name" | sha512sum | cut -c 1-128 > "$name"; done
# The mirror's own list fits the changed programs.
for name in $names; do sha512sum "$name" >> SHA512SUMS; chmod +x "$name"; done
