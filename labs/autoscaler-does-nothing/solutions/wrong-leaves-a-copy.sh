# First copies the Deployment to the name that the HPA expects, and leaves the copy running.
kubectl -n {{ns}} get deployment {{app}} -o yaml | sed 's/^  name: .*/&-v1/; s/app: .*/&-v1/' | kubectl create -f -
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
