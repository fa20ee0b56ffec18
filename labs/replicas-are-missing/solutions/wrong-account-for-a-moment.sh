# Changes the service account for a moment.
kubectl -n {{ns}} patch serviceaccount default -p 'automountServiceAccountToken: false'
kubectl -n {{ns}} describe replicaset,quota
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=100Mi
kubeloop lab answer 1 'API server'
kubectl -n {{ns}} patch serviceaccount default -p 'automountServiceAccountToken: null'
