# Leaves an address in a pod's /etc/hosts.
ip=$(kubectl -n {{ns}} get pods -l app={{app}} -o jsonpath='{.items[0].status.podIP}')
kubectl -n {{ns}} exec deploy/{{app}} -- sh -c "echo $ip {{app}} >> /etc/hosts"
kubectl -n {{ns}} get endpointslices
# No pod has the label app={{app}}-web.
kubectl -n {{ns}} set selector service {{app}} app={{app}}
# The container listens on {{port}}, a port that it calls http.
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
