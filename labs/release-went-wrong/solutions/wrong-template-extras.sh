# Rewrites the template from a snippet, with limits and a probe that the release never had.
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"strategy":{"type":"RollingUpdate"}}}'
kubectl -n {{ns}} patch deployment {{app}} -p '{"spec":{"template":{"spec":{"containers":[{"name":"app","image":"acme/{{app}}:1.1","imagePullPolicy":"Always","env":[{"name":"PRICE_RULES","value":"classic"}],"resources":{"limits":{"cpu":"100m","memory":"128Mi"}},"readinessProbe":{"tcpSocket":{"port":80}}}]}}}}'
