# Reserves 100Mi for the pod but caps its only container at 64Mi.
kubectl -n {{ns}} patch deployment {{app}} -p 'spec: {template: {spec: {resources: {requests: {memory: 100Mi}},
  containers: [{name: web, resources: {requests: {memory: 64Mi}, limits: {memory: 64Mi}}}]}}}'
kubeloop lab answer 1 'API server'
