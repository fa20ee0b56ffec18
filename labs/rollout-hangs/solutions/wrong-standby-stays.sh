# Adds a pod of another image to keep the Service up, and leaves it there.
kubectl -n {{ns}} run standby --image=nginx:1.27 --labels=app={{app}}
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"rollingUpdate":{"maxUnavailable":1}}}}'
