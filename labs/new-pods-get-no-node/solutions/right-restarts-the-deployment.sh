# Repairs the scheduler, and also restarts the Deployment.
kubeloop ssh controlplane -- "sed -i 's/- {{typo}}$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
kubectl -n {{ns}} rollout restart deployment {{app}}
