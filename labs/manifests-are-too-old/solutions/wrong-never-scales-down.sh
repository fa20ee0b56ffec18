# Adds a behavior to the HPA, which then never scales down.
kubectl api-resources | grep -E 'cronjobs|budgets|autoscalers|ingresses'
awk '
/^apiVersion: batch/       { $0 = "apiVersion: batch/v1" }
/^apiVersion: policy/      { $0 = "apiVersion: policy/v1" }
/^apiVersion: autoscaling/ { $0 = "apiVersion: autoscaling/v2" }
/^apiVersion: extensions/  { $0 = "apiVersion: networking.k8s.io/v1" }
/ apiVersion: extensions/  { $0 = "    apiVersion: apps/v1" }
/targetAverageUtilization/ { $0 = "      target: {type: Utilization, averageUtilization: {{cpu}}}" }
/- path:/                  { $0 = $0 "\n        pathType: Prefix" }
/serviceName/              { $0 = "          service: {name: {{app}}, port: {number: 8080}}" }
!/servicePort/' extras.yaml > new.yaml
sed 's/^  maxReplicas: 5/&\n  behavior: {scaleDown: {selectPolicy: Disabled}}/' new.yaml > extras.yaml
kubectl apply -f extras.yaml
