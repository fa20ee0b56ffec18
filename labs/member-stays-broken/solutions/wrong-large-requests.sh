# Gives the template 3 CPUs under OnDelete, and deletes the broken pod.
kubectl -n {{ns}} patch sts {{app}} -p 'spec: {updateStrategy: {type: OnDelete, rollingUpdate: null},
  template: {spec: {containers: [{name: main, resources: {requests: {cpu: "3"}}}]}}}'
kubectl -n {{ns}} delete pod {{app}}-2
kubeloop lab answer 1 'updates no member'
