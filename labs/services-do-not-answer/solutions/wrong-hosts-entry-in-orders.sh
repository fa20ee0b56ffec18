# Leaves a pod address in /etc/hosts of the orders pod.
ip=$(kubectl -n {{ns}} get pods -l app={{app}} -o jsonpath='{.items[0].status.podIP}')
kubectl -n {{ns}} exec deploy/orders -- sh -c "echo $ip {{app}} >> /etc/hosts"
kubectl -n {{ns}} get endpointslices
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
