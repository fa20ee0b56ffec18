mkdir -p /var/lib/misc
manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
sed -n 's/^ *- --/--/p' $manifest | grep -v '^--authorization-' | tr '=' ' ' | sort > /var/lib/misc/apiserver.flags
yq -o json . $manifest | jq -cS 'del(.spec.containers[0].command, .status, .metadata.creationTimestamp,
  .metadata.annotations)' > /var/lib/misc/apiserver.json
old=$(crictl ps -q --name kube-apiserver)
sed -i 's/--authorization-mode=/--{{typo}}=/' $manifest
while crictl ps -q | grep -q "$old"; do sleep 0.05; done
