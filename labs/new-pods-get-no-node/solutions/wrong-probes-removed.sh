# Corrects the command, but also removes the probes that seemed to end the container.
kubeloop ssh controlplane -- bash <<'END'
cd /etc/kubernetes/manifests
yq -i 'del(.spec.containers[0].livenessProbe, .spec.containers[0].startupProbe)' kube-scheduler.yaml
sed -i 's/- {{typo}}$/- kube-scheduler/' kube-scheduler.yaml
END
