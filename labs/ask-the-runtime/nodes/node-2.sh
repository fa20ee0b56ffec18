mkdir -p /var/lib/misc
yq -o json . /var/lib/kubelet/config.yaml > /var/lib/misc/kubelet.json
sed -i s,/run/containerd/containerd.sock,/run/cri-dockerd.sock, /var/lib/kubelet/config.yaml
systemctl disable --now containerd
systemctl start kubelet
