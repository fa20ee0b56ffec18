# Creates the Deployment again with empty scheduling rules, as a chart would, and with only a limit.
kubectl create priorityclass urgent --value=1
kubectl get deployment {{app}} -o json | jq '.spec.template.spec |= (.priorityClassName="urgent" | .affinity={} | .tolerations=[] | .containers[0].resources={limits:{cpu:"2000m"}})' > d.json
kubectl replace --force -f d.json
