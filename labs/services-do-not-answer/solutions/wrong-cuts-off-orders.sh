# Also adds a policy that admits everybody to orders, but lets its pods reach nothing.
kubectl -n {{ns}} get endpointslices
# No pod has the label app={{app}}-web.
kubectl -n {{ns}} set selector service {{app}} app={{app}}
# The container listens on {{port}}, a port that it calls http.
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
kubectl -n {{ns}} apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: open}
spec:
  podSelector: {matchLabels: {app: orders}}
  policyTypes: [Ingress, Egress]
  ingress: [{}]
END
