# Leaves a further Service whose address it has entered by hand.
ip=$(kubectl -n {{ns}} get pods -l app=orders -o jsonpath='{.items[0].status.podIP}')
kubectl -n {{ns}} create -f - <<END
apiVersion: v1
kind: Service
metadata: {name: orders-direct}
spec: {ports: [{port: 80}]}
---
apiVersion: v1
kind: Endpoints
metadata: {name: orders-direct}
subsets: [{addresses: [{ip: $ip}], ports: [{port: {{port}}}]}]
END
kubectl -n {{ns}} get endpointslices
# No pod has the label app={{app}}-web.
kubectl -n {{ns}} set selector service {{app}} app={{app}}
# The container listens on {{port}}, a port that it calls http.
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
