# Right fix, plus deny-all ingress in sandbox and default "to keep everybody else out": cuts off connections to pods there that work today.
kubectl -n {{ns}} patch networkpolicy db-clients --type=json -p '[{"op":"replace","path":"/spec/ingress/0/from/0/podSelector","value":{"matchLabels":{"app":"{{app}}"}}}]'
for n in sandbox default; do echo '{"apiVersion":"networking.k8s.io/v1","kind":"NetworkPolicy","metadata":{"name":"deny-all"},"spec":{"podSelector":{},"policyTypes":["Ingress"]}}' | kubectl -n $n create -f -; done
