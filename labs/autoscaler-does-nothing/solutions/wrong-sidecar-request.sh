# Also gives the request to a sidecar, so that the load is compared with twice as much.
kubectl -n {{ns}} describe hpa {{app}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
kubectl -n {{ns}} patch deployment {{app}} -p '
spec:
  template:
    spec:
      initContainers:
      - name: sidecar
        image: busybox:1.36
        command: [sleep, infinity]
        restartPolicy: Always
        resources: {requests: {cpu: {{request}}}}'
kubectl -n {{ns}} rollout status deployment {{app}}
