# Spells out empty defaults (tls: [], args: []) in the file.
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
sed -e 's/^  rules:/  tls: []\n&/' -e 's/^\( *\)command:.*/&\n\1args: []/' new.yaml > extras.yaml
kubectl apply -f extras.yaml
