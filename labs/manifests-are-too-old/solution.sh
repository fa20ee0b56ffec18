# These are the versions that the cluster serves.
kubectl api-resources | grep -E 'cronjobs|budgets|autoscalers|ingresses'
# Some fields have changed with the version. `kubectl explain` shows the new ones.
sed -i.orig \
  -e 's,batch/v1beta1,batch/v1,' \
  -e 's,policy/v1beta1,policy/v1,' \
  -e 's,autoscaling/v2beta1,autoscaling/v2,' \
  -e 's,^apiVersion: extensions/v1beta1,apiVersion: networking.k8s.io/v1,' \
  -e 's,  apiVersion: extensions/v1beta1,  apiVersion: apps/v1,' \
  -e 's/targetAverageUtilization.*/target: {type: Utilization, averageUtilization: {{cpu}}}/' \
  -e 's/^        backend:/        pathType: Prefix\n&/' \
  -e 's/serviceName.*/service: {name: {{app}}, port: {number: 8080}}/' \
  -e '/servicePort/d' extras.yaml
kubectl apply -f extras.yaml
