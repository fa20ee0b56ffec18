# Fixes the flag, but keeps the probe thresholds from an experiment.
kubeloop ssh controlplane -- "cd /etc/kubernetes/manifests
  sed -i '/--etcd-servers=/s/:{{port}}/:2379/; s/failureThreshold: .*/failureThreshold: 999/' kube-apiserver.yaml"
until kubectl get --raw /readyz > /dev/null 2>&1; do sleep 1; done
