# Sets only a limit for the whole pod, which becomes its request.
kubectl -n {{ns}} patch deploy/{{app}} -p '
spec: {template: {spec: {resources: {limits: {memory: 100Mi}}, containers: [{name: web, resources: null}]}}}'
kubeloop lab answer 1 'API server'
