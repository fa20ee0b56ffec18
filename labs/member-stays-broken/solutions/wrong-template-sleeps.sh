# Leaves a command for debugging in the template, which the next pod of each member gets.
kubectl -n {{ns}} patch statefulset {{app}} -p '
spec:
  updateStrategy: {type: OnDelete, rollingUpdate: null}
  template: {spec: {containers: [{name: main, command: [sleep, infinity]}]}}'
kubectl -n {{ns}} set image pod/{{app}}-2 main=nginx:1.26
kubeloop lab answer 1 'updates no member'
