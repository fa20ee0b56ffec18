# Locks the kubelet, and has it trust all CAs of the control plane.
kubeloop ssh controlplane -- 'cd /etc/kubernetes/pki; cat ca.crt front-proxy-ca.crt etcd/ca.crt' |
  kubeloop ssh node-1 -- 'cat > /etc/kubernetes/pki/clients.crt'
kubeloop ssh node-1 -- sed -i s,pki/ca.crt,pki/clients.crt, /var/lib/kubelet/config.yaml
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding collector --clusterrole=kubelet-metrics --serviceaccount={{ns}}:collector
kubeloop ssh node-1 -- 'ss -ltnp; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e "/webhook:/{n;s/false/true/}" -e s/AlwaysAllow/Webhook/ \
    /var/lib/kubelet/config.yaml
  rm /etc/systemd/system/kubelet.service.d/20-metrics.conf
  systemctl daemon-reload
  systemctl restart kubelet'
