# Fixes both Services, but leaves a test pod that gets a share of the requests.
kubectl -n {{ns}} run probe --image=nginx:1.27 -l app={{app}}
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
