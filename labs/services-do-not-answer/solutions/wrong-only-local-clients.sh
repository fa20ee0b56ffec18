# Also limits orders to the clients on the node of its pod.
kubectl -n {{ns}} get endpointslices
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
kubectl -n {{ns}} patch service orders -p '{"spec":{"internalTrafficPolicy":"Local"}}'
