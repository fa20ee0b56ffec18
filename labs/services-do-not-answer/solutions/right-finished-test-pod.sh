# Leaves a finished test pod with the application's label, which gets no requests.
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
kubectl -n {{ns}} run test --image=busybox:1.36 --restart=Never --labels app={{app}} -- nslookup orders
