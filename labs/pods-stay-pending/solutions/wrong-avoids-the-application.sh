# Also keeps the cache off any node of the application, even if that has an SSD.
kubectl -n {{ns}} patch deployment cache -p '
spec:
  template:
    spec:
      nodeSelector: {disktype: null, disk: ssd}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
          - {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: {{app}}}}}'
kubectl -n {{ns}} rollout status deployment cache --timeout=2m
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{cpu}}m
