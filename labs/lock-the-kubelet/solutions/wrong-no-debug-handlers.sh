# Also turns off the debugging handlers, which breaks kubectl logs and exec.
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding collector --clusterrole=kubelet-metrics --serviceaccount={{ns}}:collector
kubeloop ssh node-1 -- 'sed -i -e "/anonymous:/{n;s/true/false/}" -e "/webhook:/{n;s/false/true/}" -e s/AlwaysAllow/Webhook/ /var/lib/kubelet/config.yaml'
kubeloop ssh node-1 -- 'echo enableDebuggingHandlers: false >> /var/lib/kubelet/config.yaml'
kubeloop ssh node-1 -- 'rm /etc/systemd/system/kubelet.service.d/20-metrics.conf; systemctl daemon-reload; systemctl restart kubelet'
sleep 20
kubectl -n {{ns}} logs visitor && kubectl -n {{ns}} exec visitor -- true
