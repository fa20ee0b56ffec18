# A copy waits for the quota that a rollout frees.
kubectl -n {{ns}} get deployment {{app}} -o yaml | sed 's/{{app}}/trial/' > trial.yaml
kubectl -n {{ns}} set resources deployment {{app}} --requests=memory=100Mi
kubeloop lab answer 1 'API server'
kubectl -n {{ns}} rollout status deployment {{app}}
kubectl create -f trial.yaml
