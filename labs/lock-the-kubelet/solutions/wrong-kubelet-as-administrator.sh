# Also gives the kubelet the administrator's kubeconfig, so that it may review tokens.
kubeloop ssh controlplane -- scp /etc/kubernetes/admin.conf node-1:/etc/kubernetes/kubelet.conf
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding collector --clusterrole=kubelet-metrics --serviceaccount={{ns}}:collector
kubeloop ssh node-1 -- 'ss -ltnp; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e "/webhook:/{n;s/false/true/}" -e s/AlwaysAllow/Webhook/ \
    /var/lib/kubelet/config.yaml
  rm /etc/systemd/system/kubelet.service.d/20-metrics.conf
  systemctl daemon-reload
  systemctl restart kubelet'
