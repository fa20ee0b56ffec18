# Does not restart the scheduler, and binds the new pod by hand.
kubeloop ssh controlplane -- 'kubeadm certs renew all && cp /etc/kubernetes/admin.conf /root/.kube/config &&
  crictl ps | grep -E "etcd|kube-(api|con)" | cut -c1-13 | xargs -r crictl stop'
until kubectl scale deployment {{app}} --replicas 2 2> /dev/null; do sleep 1; done
until pod=$(kubectl get pods --field-selector spec.nodeName= -o name | grep .); do sleep 1; done
echo "{\"apiVersion\": \"v1\", \"kind\": \"Binding\", \"metadata\": {\"name\": \"${pod#pod/}\"}, \"target\": {\"name\": \"node-1\"} }" |
  kubectl create -f -
