# Indents the client CA wrongly, so that the kubelet ignores it.
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding collector --clusterrole=kubelet-metrics --serviceaccount={{ns}}:collector
kubeloop ssh node-1 -- 'ss -ltnp; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e "/webhook:/{n;s/false/true/}" -e s/AlwaysAllow/Webhook/ \
    /var/lib/kubelet/config.yaml
  rm /etc/systemd/system/kubelet.service.d/20-metrics.conf
  sed -i -e /x509:/d -e "s/^ *clientCAFile/  clientCAFile/" /var/lib/kubelet/config.yaml
  systemctl daemon-reload
  systemctl restart kubelet'
