mkdir -p /var/lib/misc
tr '\0' '\n' < "/proc/$(pidof -s kube-apiserver)/cmdline" > /var/lib/misc/kube-apiserver.flags
yq -o json .spec /etc/kubernetes/manifests/kube-apiserver.yaml > /var/lib/misc/kube-apiserver.json
