# Changes the image of the running pods.
kubectl -n {{ns}} describe replicaset,quota
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=100Mi
kubeloop lab answer 1 'API server'
kubectl -n {{ns}} rollout status deployment/{{app}}
while kubectl -n {{ns}} get pods -o yaml | grep deletionTimestamp; do sleep 1; done
kubectl -n {{ns}} set image pods --all web=nginx:1.26
