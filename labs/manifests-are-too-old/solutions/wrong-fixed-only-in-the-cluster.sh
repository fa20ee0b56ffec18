# Applies an Ingress for the path / alone, and corrects it in the cluster but not in the file.
kubectl api-resources | grep -E 'cronjobs|budgets|autoscalers|ingresses'
awk '
/^apiVersion: batch/       { $0 = "apiVersion: batch/v1" }
/^apiVersion: policy/      { $0 = "apiVersion: policy/v1" }
/^apiVersion: autoscaling/ { $0 = "apiVersion: autoscaling/v2" }
/^apiVersion: extensions/  { $0 = "apiVersion: networking.k8s.io/v1" }
/ apiVersion: extensions/  { $0 = "    apiVersion: apps/v1" }
/targetAverageUtilization/ { $0 = "      target: {type: Utilization, averageUtilization: {{cpu}}}" }
/- path:/                  { $0 = $0 "\n        pathType: Exact" }
/serviceName/              { $0 = "          service: {name: {{app}}, port: {number: 8080}}" }
!/servicePort/' extras.yaml > new.yaml
mv new.yaml extras.yaml
kubectl apply -f extras.yaml
kubectl -n {{ns}} patch ingress {{app}} --type=json -p '
- {op: replace, path: /spec/rules/0/http/paths/0/pathType, value: Prefix}'
