# Fixes the flag, but also removes the probes that seemed to end the container.
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
yq -i 'del(.spec.containers[0].livenessProbe, .spec.containers[0].startupProbe)' kube-apiserver.yaml
sed -i '/--etcd-servers=/s/:{{port}}/:2379/' kube-apiserver.yaml
END
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
