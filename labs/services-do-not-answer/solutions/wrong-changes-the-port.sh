# Moves the Service to the port of the container, where its clients do not look for it.
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} patch service orders --type=merge -p '{"spec":{"ports":[{"port":{{port}}}]}}'
