kubectl -n {{ns}} get endpointslices
kubectl -n {{ns}} get services -o wide
kubectl -n {{ns}} get pods --show-labels
# No pod has the label app={{app}}-web.
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} describe deployment orders | grep ' Port:'
# The container listens on {{port}}, a port that it calls http.
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
