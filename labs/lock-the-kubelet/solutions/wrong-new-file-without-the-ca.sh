# Also moves the kubelet to a new configuration file, which lacks the client CA.
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding collector --clusterrole=kubelet-metrics --serviceaccount={{ns}}:collector
kubeloop ssh node-1 -- 'ss -ltnp; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e "/webhook:/{n;s/false/true/}" -e s/AlwaysAllow/Webhook/ \
    /var/lib/kubelet/config.yaml
  rm /etc/systemd/system/kubelet.service.d/20-metrics.conf
  systemctl daemon-reload
  systemctl restart kubelet'
kubeloop ssh node-1 -- 'grep -v clientCAFile /var/lib/kubelet/config.yaml > /etc/kubernetes/locked.yaml
  echo KUBELET_EXTRA_ARGS=--config=/etc/kubernetes/locked.yaml > /etc/default/kubelet
  systemctl restart kubelet'
