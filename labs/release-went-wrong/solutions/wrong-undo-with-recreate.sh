# Goes back to the right revision, but with the strategy that stops both pods first.
kubectl -n {{ns}} rollout undo deployment/{{app}} --to-revision=2
kubectl -n {{ns}} rollout status deployment/{{app}}
