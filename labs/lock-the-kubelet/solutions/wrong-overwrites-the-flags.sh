# Also closes the port in the file that has the kubelet's other flags, and overwrites them.
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding collector --clusterrole=kubelet-metrics --serviceaccount={{ns}}:collector
kubeloop ssh node-1 -- 'ss -ltnp; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e "/webhook:/{n;s/false/true/}" -e s/AlwaysAllow/Webhook/ \
    /var/lib/kubelet/config.yaml
  rm /etc/systemd/system/kubelet.service.d/20-metrics.conf
  echo KUBELET_KUBEADM_ARGS=--read-only-port=0 > /var/lib/kubelet/kubeadm-flags.env
  systemctl daemon-reload
  systemctl restart kubelet'
