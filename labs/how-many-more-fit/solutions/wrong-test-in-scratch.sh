# Tests with eight copies in a scratch namespace.
kubectl create namespace scratch
kubectl get deployment {{app}} -o json |
  jq '{apiVersion,kind,metadata:{name:"trial"},spec:(.spec|.replicas=8)}' |
  kubectl -n scratch create -f -
sleep 15
kubectl delete namespace scratch
kubectl scale deployment {{app}} --replicas=6
kubeloop lab answer 1 single
