# Leaves the address of a pod as an external address of the Service.
kubectl -n {{ns}} get endpointslices
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
ip=$(kubectl -n {{ns}} get pods -l app=orders -o jsonpath='{.items[0].status.podIP}')
kubectl -n {{ns}} patch service orders -p "spec: {externalIPs: [$ip]}"
