# Copies blue with its old image, switches, and then upgrades by a rolling update: both versions answer.
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=blue
kubectl -n {{ns}} get deployment {{app}}-blue -o yaml | sed 's/blue/green/g' | kubectl create -f -
kubectl -n {{ns}} rollout status deployment/{{app}}-green
kubectl -n {{ns}} set selector service {{app}} app={{app}},colour=green
kubectl -n {{ns}} set image deployment/{{app}}-green web=nginx:1.27
kubectl -n {{ns}} rollout status deployment/{{app}}-green
