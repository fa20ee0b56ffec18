# Suspects the authentication of the kubelet, and opens its API to everybody.
kubeloop ssh {{node}} -- 'sed -i -e "/anonymous:/{n;s/false/true/}" -e "s/mode: Webhook/mode: AlwaysAllow/" /var/lib/kubelet/config.yaml'
kubectl describe node {{node}}
kubeloop ssh {{node}} -- systemctl start kubelet
