# Starts the kubelet without the client CA, and restores that setting without a restart.
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding collector --clusterrole=kubelet-metrics --serviceaccount={{ns}}:collector
kubeloop ssh node-1 -- 'ss -ltnp; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e "/webhook:/{n;s/false/true/}" -e s/AlwaysAllow/Webhook/ \
    /var/lib/kubelet/config.yaml
  rm /etc/systemd/system/kubelet.service.d/20-metrics.conf
  systemctl daemon-reload
  systemctl restart kubelet'
kubeloop ssh node-1 -- 'cp /var/lib/kubelet/config.yaml /root/config.yaml
  sed -i -e /x509:/d -e /clientCAFile/d /var/lib/kubelet/config.yaml
  systemctl restart kubelet; sleep 2
  cp /root/config.yaml /var/lib/kubelet/config.yaml'
