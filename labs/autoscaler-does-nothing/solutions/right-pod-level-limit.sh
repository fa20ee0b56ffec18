# Sets only a limit for the whole pod, which also becomes its request.
kubectl -n {{ns}} patch hpa {{app}} -p '{"spec":{"scaleTargetRef":{"name":"{{app}}"}}}'
kubectl -n {{ns}} patch deployment {{app}} -p 'spec: {template: {spec: {resources: {limits: {cpu: {{request}} }}}}}'
