mkdir -p /var/lib/misc
yq '.spec.containers[0].command[]' /etc/kubernetes/manifests/kube-apiserver.yaml > /var/lib/misc/kube-apiserver.flags
yq -o json .spec /etc/kubernetes/manifests/kube-apiserver.yaml > /var/lib/misc/kube-apiserver.json
