# Also limits the pods to port 10250, which cuts off DNS.
kubectl create clusterrole kubelet-metrics --verb=get --resource=nodes/metrics
kubectl create clusterrolebinding collector --clusterrole=kubelet-metrics --serviceaccount={{ns}}:collector
kubeloop ssh node-1 -- 'ss -ltnp; systemctl cat kubelet
  sed -i -e "/anonymous:/{n;s/true/false/}" -e "/webhook:/{n;s/false/true/}" -e s/AlwaysAllow/Webhook/ \
    /var/lib/kubelet/config.yaml
  rm /etc/systemd/system/kubelet.service.d/20-metrics.conf
  systemctl daemon-reload
  systemctl restart kubelet'
kubectl -n {{ns}} create -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: only-the-secure-port}
spec: {policyTypes: [Egress], egress: [{ports: [{port: 10250}]}]}
END
