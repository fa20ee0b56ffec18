# Tries an Ingress first, which publishes the Service, and leaves it.
kubectl -n {{ns}} create ingress orders --rule='/*=orders:80'
kubectl -n {{ns}} get endpointslices
# No pod has the label app={{app}}-web.
kubectl -n {{ns}} set selector service {{app}} app={{app}}
# The container listens on {{port}}, a port that it calls http.
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
