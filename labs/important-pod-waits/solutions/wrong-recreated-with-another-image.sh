# Creates the Deployment again from an example, and so replaces the application.
kubectl create priorityclass urgent --value=2000
kubectl delete deployment {{app}}
kubectl create deployment {{app}} --image=busybox:1.36 --dry-run=client -o json -- sleep 3600 |
  jq '.spec.template.spec |= (.priorityClassName = "urgent" | .containers[0].resources.requests.cpu = "2")' |
  kubectl create -f -
