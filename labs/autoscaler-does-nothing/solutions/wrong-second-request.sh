# Gives the request to each of two containers, so that the load is compared with twice as much.
kubectl -n {{ns}} patch deployment {{app}} -p '
spec: {template: {spec: {containers: [{name: helper, image: "busybox:1.36", command: [sleep, infinity]}]}}}'
kubectl -n {{ns}} set resources deployment {{app}} --requests=cpu={{request}}
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
