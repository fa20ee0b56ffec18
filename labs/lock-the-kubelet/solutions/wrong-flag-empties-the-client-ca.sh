# Keeps the client CA in the file, but overrides it with an empty flag.
kubectl create clusterrole metrics --verb=get --resource=nodes/metrics --resource-name=node-1
kubectl create clusterrolebinding metrics --clusterrole=metrics --user=system:serviceaccount:{{ns}}:collector
kubeloop ssh node-1 -- 'cat > /etc/systemd/system/kubelet.service.d/20-metrics.conf
  systemctl daemon-reload; systemctl restart kubelet' <<END
[Service]
Environment="KUBELET_EXTRA_ARGS=--client-ca-file= --anonymous-auth=false --authentication-token-webhook --authorization-mode=Webhook"
END
