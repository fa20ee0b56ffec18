# Creates the objects from another file, and gives the Ingress in extras.yaml a version that does not exist.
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
kubectl apply -f new.yaml
sed 's,networking.k8s.io/v1,extensions/v1,' new.yaml > extras.yaml
