# Fixes the Services but also sets the image of the pods by hand.
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} patch service orders -p '
spec: {ports: [{port: 80, targetPort: {{port}}}]}'
kubectl -n {{ns}} set image pods -l app={{app}} web=nginx:1.26
