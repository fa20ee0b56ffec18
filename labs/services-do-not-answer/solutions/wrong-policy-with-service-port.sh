# Admits everybody on port 80, and two namespaces on any port.
kubectl -n {{ns}} get endpointslices
kubectl -n {{ns}} set selector service {{app}} app={{app}}
kubectl -n {{ns}} patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
kubectl apply -f - <<END
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: allow, namespace: {{ns}}}
spec:
  podSelector: {}
  ingress:
  - ports:
    - {port: 80}
  - from:
    - podSelector: {}
    - namespaceSelector:
        matchLabels: {kubernetes.io/metadata.name: default}
END
